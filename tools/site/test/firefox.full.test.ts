import { describeSite } from './journeys.ts';

describeSite('firefox', true);
