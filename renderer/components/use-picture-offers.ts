import { useFindable } from '../actions/findable.ts';
import { useFiles } from '../stores/files.ts';

export interface PictureSubject {
  /** The picture's subject, also used as the file name. */
  name: string;
  svg: () => string;
  /** Returns the view as drawn on screen, or `null` before its first draw. */
  canvas: () => HTMLCanvasElement | Promise<HTMLCanvasElement> | null;
  disabled?: boolean;
}

/** Returns the menu entries that copy or save a picture of a view, and adds them to *Find*. */
export function usePictureOffers(subject: PictureSubject) {
  const files = useFiles();

  async function png(): Promise<Uint8Array<ArrayBuffer> | null> {
    const canvas = await subject.canvas();
    const blob = await new Promise<Blob | null>((resolve) => {
      if (canvas === null) resolve(null);
      else canvas.toBlob(resolve, 'image/png');
    });
    return blob === null ? null : new Uint8Array(await blob.arrayBuffer());
  }

  async function copy(): Promise<void> {
    const picture = await png();
    if (picture !== null) await files.copyPicture(picture);
  }

  async function save(kind: 'svg' | 'png'): Promise<void> {
    const data = kind === 'svg' ? subject.svg() : await png();
    if (data !== null) await files.savePicture(subject.name, kind, data);
  }

  const offers = [
    { verb: 'Copy', end: '', perform: copy },
    { verb: 'Save', end: ' (SVG)…', perform: () => save('svg') },
    { verb: 'Save', end: ' (PNG)…', perform: () => save('png') },
  ];
  useFindable(() =>
    subject.disabled
      ? []
      : offers.map(({ verb, end, perform }) => ({
          title: `${verb} picture of the ${subject.name}${end}`,
          about: 'take a camera',
          perform,
        })),
  );
  return offers.map(({ verb, end, perform }) => ({ title: `${verb} picture${end}`, perform }));
}
