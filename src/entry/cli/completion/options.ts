import { scripts, type Shell } from './completion.ts';
import { choice } from '#session/terminal/options/values.ts';
import { declareCommand } from '#session/terminal/options/parser.ts';

export const completionCommand = declareCommand(
  {
    name: 'completion',
    summary: 'Print a completion script for a shell',
    details: 'Add its line below to ~/.bashrc, to ~/.zshrc after compinit, or to ~/.config/fish/config.fish.',
    operand: { syntax: '<SHELL>', value: choice(Object.keys(scripts)), help: 'the shell' },
    options: {},
    examples: ['eval "$(synod completion bash)"', 'eval "$(synod completion zsh)"', 'synod completion fish | source'],
  },
  (_values, [shell]) => ({ type: 'completion', shell: shell as Shell }),
);
