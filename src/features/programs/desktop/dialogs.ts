import { consentText } from './consent-text.ts';
import type { ProgramDialogs } from './user-programs.ts';

interface NativeDialogs {
  pick(title: string, what: 'openFile' | 'openDirectory'): Promise<string | null>;
  /** @returns the number of the chosen button, from 1; 0 for Cancel */
  ask(message: string, detail: string, buttons: string[]): Promise<number>;
}

/** The dialogs in which the user chooses and allows a program. The page can neither draw nor answer them. */
export function programDialogs({ pick, ask }: NativeDialogs): ProgramDialogs {
  return {
    file: () => pick('Choose Your Program', 'openFile'),
    folder: (title = 'Choose the Folder of the Program') => pick(title, 'openDirectory'),
    async consent(launch, offersFolder, hasChanged) {
      const buttons = offersFolder ? ['Run', 'Choose another folder…'] : ['Run'];
      const response = await ask('Run this program?', consentText(launch, hasChanged), buttons);
      return response === 1 ? 'run' : response === 2 ? 'folder' : 'cancel';
    },
  };
}
