// Packs the texts that a bundle imports with `?raw`, since the live page has a size limit. Texts pack better and unpack
// faster together than one by one. The manual has a pack of its own, which is unpacked only when somebody opens it.
import { readFileSync } from 'node:fs';
import { deflateRawSync } from 'node:zlib';

const PACKS = ['manual', 'rest'];
const packOf = (path) => (path.endsWith('.md') ? 'manual' : 'rest');

/** Leaves marks in the bundle, which `withPacks` fills. Only then is it known which texts the bundle uses. */
export const packedTexts = {
  name: 'packed-texts',
  enforce: 'pre',
  resolveId: { filter: { id: /^synod-pack:/ }, handler: (id) => `\0${id}` },
  load: {
    filter: { id: /\?raw$|synod-pack:/ },
    handler: (id) => ({ code: id.startsWith('\0') ? packModule(id.slice(1)) : textModule(id.replace(/\?raw$/, '')), moduleType: 'js' }),
  },
};

function textModule(path) {
  const pack = packOf(path);
  return `import { textAt } from 'synod-pack:${pack}';
    export default /* @__PURE__ */ textAt('synod-text:${pack}:${Buffer.from(path).toString('hex')}');`;
}

function packModule(mark) {
  return `import { inflateSync, strFromU8, strToU8 } from 'fflate/browser';
    let texts;
    export const textAt = (index) => (texts ??= JSON.parse(strFromU8(inflateSync(strToU8(atob('${mark}'), true)))))[index];`;
}

/** @param {string} code a bundle that was built with `packedTexts` */
export function withPacks(code) {
  for (const pack of PACKS) {
    const texts = [];
    code = code.replace(new RegExp(`["'\`]synod-text:${pack}:(\\w+)["'\`]`, 'g'), (_, path) => {
      return texts.push(readFileSync(Buffer.from(path, 'hex').toString(), 'utf8')) - 1;
    });
    code = code.replace(`synod-pack:${pack}`, deflateRawSync(JSON.stringify(texts), { level: 9 }).toString('base64'));
  }
  return code;
}
