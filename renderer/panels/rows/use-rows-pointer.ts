/** Mouse, touch and keyboard input for the rows. */
import { computed, onScopeDispose, shallowRef, watch, type Ref } from 'vue';
import { clamp } from '#view/stage/layout/geometry.ts';
import { hasWords } from '#view/stage/rows/attempts/block.ts';
import type { CellOffer } from '#view/stage/rows/attempts/controls.ts';
import { useChartPointer } from '../../chart/use-chart-pointer.ts';
import { isTouch } from '../../lib/pointer.ts';
import { useActing } from '../../stores/by-hand/acting.ts';
import { useByHand } from '../../stores/by-hand/by-hand.ts';
import { useShownLesson } from '../../stores/shown-lesson.ts';
import { useRun } from '../../stores/run.ts';
import { useSelection } from '../../stores/selection.ts';
import { useUi } from '../../stores/ui.ts';
import { attemptAtPlace, attemptUnder, offersAt, placeBeside } from './attempt-cells.ts';
import { controlAt, controlBeside, controlUnder } from './control-cells.ts';
import type { RowsPosition } from './place.ts';
import type { RowsView } from './use-rows-view.ts';

type Box = Readonly<Ref<HTMLElement | null>>;

const START: RowsPosition = { row: 0, slot: 1 };
/** A finger that rests this long gets a cell's tip and its menu, wall ms. */
const HOLD_MS = 500;

export function useRowsPointer(scroller: Box, field: Box, view: RowsView) {
  const ui = useUi();
  const selection = useSelection();
  const run = useRun();
  const byHand = useByHand();
  const lesson = useShownLesson();
  const acting = useActing();
  /** The open menu of a cell, By hand. */
  const menu = shallowRef<{ readonly place: RowsPosition; readonly offers: readonly CellOffer[] } | null>(null);
  const cursor = shallowRef(START);
  const isHeld = shallowRef(false);
  let holdTimer: ReturnType<typeof setTimeout> | undefined;
  const chart = useChartPointer({ field, pan, zoom: view.zoom, pick, act });
  const { pointer, focused } = chart;
  const rows = () => view.table.value?.rows ?? [];
  const columnUnder = (at: number) => view.table.value?.columns.find(({ x, width }) => x <= at && at < x + width);

  const pointed = computed<RowsPosition | null>(() => {
    const at = pointer.value;
    if (at === null) return focused.value ? cursor.value : null;
    const table = view.table.value;
    if (table === null) return null;
    const isOnHeading = at.y - scroller.value!.scrollTop < table.headHeight;
    const row = isOnHeading ? -1 : rows().findIndex(({ y, height }) => at.y < y + height);
    const column = columnUnder(at.x);
    if (column !== undefined) return column.from < column.to ? null : { row, slot: column.from };
    const cell = controlUnder(table, at.x) ?? attemptUnder(table, at.x);
    return cell && { row, ...cell };
  });

  watch(
    () => acting.hasLogs,
    () => (cursor.value = START),
  );

  onScopeDispose(endHold);

  function hold(): void {
    chart.cancel();
    isHeld.value = true;
    openMenu(pointed.value);
  }

  function endHold(): void {
    clearTimeout(holdTimer);
    isHeld.value = false;
  }

  function pan(pixels: number): void {
    endHold();
    if (!(isTouch.value && view.overflows.value)) view.pan(pixels);
  }

  function pick({ x }: { readonly x: number }): void {
    const column = columnUnder(x);
    if (pointed.value !== null) open((cursor.value = pointed.value));
    else if (column !== undefined) view.unfold(column.from, column.to);
    // After a click on a control, the arrow keys should still move through the steps.
    if (controlAt(view.table.value!, pointed.value) !== null) field.value?.blur();
  }

  function open(place: RowsPosition): void {
    const { click } = offersAt(run.world!, view.table.value!, place);
    if (click !== null) void byHand.take(click.step);
    else if (place.control !== undefined) acting.pick(controlAt(view.table.value!, place)?.selects ?? null);
    else if (place.attempt === undefined) select(place.slot);
    else showInWords(place);
  }

  function openMenu(place: RowsPosition | null): boolean {
    const offers = offersAt(run.world!, view.table.value!, place).menu;
    menu.value = offers.length === 0 ? null : { place: (cursor.value = place!), offers };
    return menu.value !== null;
  }

  function showInWords(place: RowsPosition): void {
    const column = attemptAtPlace(view.table.value!, place)?.column;
    if (column !== undefined && !hasWords(column)) view.pin(place.slot, place.attempt!.id);
  }

  function select(slot: number): void {
    if (selection.slot === slot && ui.columnOpen) return closeColumn();
    selection.selectSlot(slot);
    ui.columnOpen = true;
  }

  function closeColumn(): void {
    ui.columnOpen = false;
    selection.selectSlot(lesson.shown ? lesson.view!.slot : null);
  }

  function act(key: string, shift: boolean): boolean {
    if (key === 'ContextMenu' || (key === 'F10' && shift)) return openMenu(cursor.value);
    const { row, slot } = cursor.value;
    const page = view.page.value;
    const step = { ArrowLeft: -1, ArrowRight: 1 }[key];
    const right = { PageUp: -page, PageDown: page, Home: -Infinity, End: Infinity }[key];
    const down = { ArrowUp: -1, ArrowDown: 1 }[key];
    if (view.end.value === 0) return false;
    if (step)
      moveTo(
        controlBeside(view.table.value!, cursor.value, step) ?? placeBeside(view.table.value!, cursor.value, step),
      );
    else if (right) moveTo({ row, slot: slot + right });
    else if (down) moveTo({ ...cursor.value, row: row + down });
    else if (key === 'Enter' || key === ' ') open(cursor.value);
    else if (key === 'Escape' && ui.columnOpen) closeColumn();
    else if (key === 'Escape' && selection.slot !== null) selection.selectSlot(null);
    else return false;
    return true;
  }

  function moveTo({ row, slot, attempt, control }: RowsPosition): void {
    pointer.value = null;
    cursor.value = { row: clamp(row, 0, rows().length - 1), slot: clamp(slot, 1, view.end.value), attempt, control };
    if (attempt === undefined) view.reveal(cursor.value.slot);
    else showInWords(cursor.value);
    const [box, { y, height }] = [scroller.value!, rows()[cursor.value.row]!];
    box.scrollTop = clamp(box.scrollTop, y + height - box.clientHeight, y - view.table.value!.headHeight);
  }

  const handlers = {
    pointerdown(event: PointerEvent): void {
      endHold();
      chart.press(event);
      if (event.pointerType === 'touch') holdTimer = setTimeout(hold, HOLD_MS);
    },
    touchend(event: TouchEvent): void {
      // The click that follows a tap would land on whatever the tap has opened.
      if (event.cancelable) event.preventDefault();
    },
    pointermove: chart.move,
    pointerup: chart.release,
    pointercancel: chart.cancel,
    pointerleave(): void {
      endHold();
      chart.leave();
    },
    keydown: chart.key,
    contextmenu: (event: MouseEvent) => openMenu(pointed.value) && event.preventDefault(),
    blur: () => (focused.value = false),
    focus(): void {
      focused.value = true;
      // The cursor stays on a cell whose menu has just closed.
      if (attemptAtPlace(view.table.value!, cursor.value) !== null) return;
      const { controls, end } = view.table.value!;
      if (controls !== null) {
        const isKept = cursor.value !== START && cursor.value.slot <= end && rows()[cursor.value.row] !== undefined;
        if (!isKept) cursor.value = { row: 0, slot: end, control: controls.acting === null ? 'stand' : 'vote' };
        return;
      }
      const leader = rows().findIndex(({ leading }) => leading === 'leader');
      cursor.value = { row: Math.max(0, leader), slot: selection.slot ?? Math.max(1, view.end.value) };
    },
    wheel(event: WheelEvent): void {
      const { scrollHeight, clientHeight } = scroller.value!;
      const isVertical = event.deltaX === 0 && !(event.shiftKey || event.ctrlKey || event.metaKey);
      if (isVertical ? scrollHeight > clientHeight : view.overflows.value && !event.ctrlKey && !event.metaKey) return;
      event.preventDefault();
      chart.wheel(event);
    },
  };

  return { pointed, focused, isHeld, menu, handlers, closeColumn };
}
