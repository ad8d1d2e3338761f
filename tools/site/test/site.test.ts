import { describeSite } from './journeys.ts';

describeSite('chromium', process.env['LOCKSTEP_FULL'] === '1');
