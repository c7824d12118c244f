export const VALUES: readonly string[] = ['red', 'green', 'blue', 'amber', 'violet', 'white'];
