export { byName, safeFolderName, toJson, writeWhole } from '@lockstep/runs';
