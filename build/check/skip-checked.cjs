// Preloaded into a compiler: it then takes types from the files that another program checks, without checking them again.
// Project references would do the same, but every program would have to wait for the declarations of src.
const fs = require('node:fs');
const { resolve } = require('node:path');

const { readFileSync } = fs;
const checked = new Set(JSON.parse(readFileSync(process.env.SYNOD_CHECKED_FILES, 'utf8')).map((file) => resolve(file)));

fs.readFileSync = (file, options) => {
  const content = readFileSync(file, options);
  const isChecked = Buffer.isBuffer(content) && checked.has(resolve(String(file)));
  return isChecked ? Buffer.concat([Buffer.from('// @ts-nocheck\n'), content]) : content;
};
