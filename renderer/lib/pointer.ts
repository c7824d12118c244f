/** The pointer in use. A laptop may have both a mouse and a touch screen, so the latest press decides. */
import { shallowRef } from 'vue';
import { touchText } from '#view/model/touch-text.ts';

/** Half the width of a finger's target, px. */
export const FINGER_REACH = 22;

export const isTouch = shallowRef(globalThis.matchMedia?.('(pointer: coarse)').matches ?? false);

globalThis.addEventListener?.('pointerdown', ({ pointerType }) => (isTouch.value = pointerType === 'touch'), true);

export const clickWord = (): string => (isTouch.value ? 'Tap' : 'Click');
export const pressWords = (): string => (isTouch.value ? 'Tap' : 'Click or Enter');

/** Fits what the author of a lesson or challenge wrote for a mouse to the pointer in use. */
export const forPointer = (text: string): string => (isTouch.value ? touchText(text) : text);
