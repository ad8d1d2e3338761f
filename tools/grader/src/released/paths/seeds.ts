export { graderSeed, homeSeed, MIN_SECRET_LENGTH, secretCheck, secretSeed, spareIndex } from '@lockstep/runs';
