export { preferredRowsHeight } from '#view/stage/rows/placed-rows.ts';
