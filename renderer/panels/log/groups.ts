import { ArrowRightLeft, Check, HardDrive, MessageCircle, ShieldAlert, StickyNote, Timer, Zap } from '@lucide/vue';
import type { Component } from 'vue';
import type { LogGroup } from '#view/text/log.ts';

export const logGroupStyles: Readonly<
  Record<LogGroup, { readonly icon: Component; readonly label: string; readonly meaning: string }>
> = {
  messages: { icon: ArrowRightLeft, label: 'Messages', meaning: 'Packets sent, delivered, duplicated and lost.' },
  decisions: { icon: Check, label: 'Decisions', meaning: 'A node learns what is decided.' },
  faults: { icon: Zap, label: 'Faults', meaning: 'Crashes, restarts, partitions, and changed settings.' },
  requests: { icon: MessageCircle, label: 'Requests', meaning: 'Client requests and their replies.' },
  disk: { icon: HardDrive, label: 'Disk', meaning: 'What nodes save before they send anything that depends on it.' },
  timers: { icon: Timer, label: 'Timers', meaning: 'Timers set, cancelled and fired.' },
  checks: { icon: ShieldAlert, label: 'Checks', meaning: 'Violated checks.' },
  notes: { icon: StickyNote, label: 'Notes', meaning: 'Notes that nodes write about themselves.' },
};
