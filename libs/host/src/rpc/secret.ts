import { createHmac, randomBytes, timingSafeEqual } from 'node:crypto';
import type { NodeId } from '@lockstep/api';

/** Challenges are long enough never to repeat, so a proof can't be replayed on another connection. */
const CHALLENGE_BYTES = 32;

/** The inputs to the proofs for one connection. */
export interface Handshake {
  readonly caller: NodeId;
  readonly called: NodeId;
  /** Each side draws its own challenge. */
  readonly calledChallenge: Uint8Array;
  readonly callerChallenge: Uint8Array;
}

/** Returns a random challenge for the other side. */
export function drawChallenge(): Uint8Array {
  return new Uint8Array(randomBytes(CHALLENGE_BYTES));
}

/**
 * A secret that all nodes share. Each side of a connection proves that it knows the secret with an HMAC of both
 * challenges. The HMAC also covers both ids and the prover's role, so a proof can't be reflected back.
 */
export class SharedSecret {
  readonly #secret: string;

  constructor(secret: string) {
    this.#secret = secret;
  }

  /** Computes the proof that `side` must send in this handshake. */
  prove(side: 'caller' | 'called', handshake: Handshake): Uint8Array {
    const { caller, called, calledChallenge, callerChallenge } = handshake;
    const hmac = createHmac('sha256', this.#secret);
    // JSON encodes the list unambiguously.
    hmac.update(JSON.stringify(['lockstep-rpc', side, caller, called]));
    hmac.update(calledChallenge);
    hmac.update(callerChallenge);
    return new Uint8Array(hmac.digest());
  }

  /** Compares in constant time. */
  isProof(proof: Uint8Array, side: 'caller' | 'called', handshake: Handshake): boolean {
    const expected = this.prove(side, handshake);
    return proof.length === expected.length && timingSafeEqual(proof, expected);
  }

  /** Challenges must have a fixed length, or bytes could be shifted from one to the other. */
  static isChallenge(challenge: Uint8Array): boolean {
    return challenge.length === CHALLENGE_BYTES;
  }
}
