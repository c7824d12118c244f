export { preferredRowsHeight } from '../../../src/view/stage/rows/placed-rows.ts';
