/** The atlas view's state, kept in a store so that it survives opening one of its runs. */
import { defineStore } from 'pinia';
import { ref } from 'vue';

export const useAtlas = defineStore('atlas', () => ({
  servers: ref<'5' | '3'>('5'),
  seeds: ref('3'),
  /** The cell that gets the focus when the user tabs into the table. */
  focus: ref({ graph: 0, row: 0 }),
  cancelled: ref(false),
}));
