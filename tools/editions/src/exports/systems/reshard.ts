export { createClerk, createController, createServer } from '../../../../../libs/reshard/src/index.ts';
