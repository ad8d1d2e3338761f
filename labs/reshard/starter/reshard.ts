import { NotImplemented } from '@lockstep/api';
import type { ReshardController, ReshardImplementation, VersionedClerk } from '@lockstep/api';

export const contract = 'reshard/1';

function server(): void {
  throw new NotImplemented('the server');
}

function clerk(): VersionedClerk {
  throw new NotImplemented('the clerk');
}

function controller(): ReshardController {
  throw new NotImplemented('the controller');
}

export default { server, clerk, controller } satisfies ReshardImplementation;
