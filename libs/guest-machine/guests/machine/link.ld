OUTPUT_ARCH(riscv)
ENTRY(_start)

MEMORY { ram (rwx) : ORIGIN = 0x80000000, LENGTH = 256K }

/* Data starts on its own page, because stores to a page with instructions are slow. */
SECTIONS {
  .text : { *(.text.start) *(.text .text.*) } > ram
  .rodata : { *(.rodata .rodata.* .srodata .srodata.*) } > ram
  . = ALIGN(4096);
  .data : { *(.data .data.* .sdata .sdata.*) } > ram
  .bss (NOLOAD) : { *(.sbss .sbss.* .bss .bss.* COMMON) } > ram
  /DISCARD/ : { *(.comment .riscv.attributes .eh_frame .note.*) }
  stack_top = ORIGIN(ram) + LENGTH(ram);
}
