/* Replies to each packet with its first eight bytes, which identify the sender, and the packet count so far. */
#include "guest.h"

static struct event event;

int main(void) {
  u32 reply[3] = {0, 0, 0};
  for (;;) {
    next_event(&event);
    if (event.kind != EVENT_PACKET || event.length < 8) continue;
    memcpy(reply, event.packet, 8);
    reply[2]++;
    send_packet(reply, sizeof reply);
  }
}
