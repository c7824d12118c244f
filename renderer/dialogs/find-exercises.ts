/** Command palette entries that open a lesson, a challenge or a practice set. */
import type { LearnEntry } from '#contract/index.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { capital } from '#util/format.ts';
import { newPracticeSeed, type useLesson } from '../stores/lesson.ts';
import type { PaletteEntry } from './find.ts';

/** @param practised the protocols that have practice questions */
export function exerciseEntries(
  lesson: ReturnType<typeof useLesson>,
  exercises: readonly LearnEntry[],
  practised: readonly string[],
): PaletteEntry[] {
  return [
    ...exercises.map(({ name, title, description, protocol, kind }): PaletteEntry => {
      const spoken = name.replaceAll('-', ' ');
      return {
        id: `exercise ${name}`,
        title: kind === 'lesson' ? `${capital(spoken)}: ${title}` : title,
        name: spoken,
        kind: capital(kind),
        about: `learn ${name} ${protocolNamed(protocol).title} ${description}`,
        perform: () => lesson.open(name),
      };
    }),
    ...practised.map((protocol): PaletteEntry => ({
      id: `practice ${protocol}`,
      title: `Practise ${protocolNamed(protocol).title}`,
      kind: 'Practice',
      about: `learn ${protocol} exam questions`,
      perform: () => lesson.practise(protocol, newPracticeSeed()),
    })),
  ];
}
