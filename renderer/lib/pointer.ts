/** The pointer in use. A laptop may have both a mouse and a touch screen, so the latest press decides. */
import { shallowRef } from 'vue';

export const isTouch = shallowRef(globalThis.matchMedia?.('(pointer: coarse)').matches ?? false);

globalThis.addEventListener?.('pointerdown', ({ pointerType }) => (isTouch.value = pointerType === 'touch'), true);
