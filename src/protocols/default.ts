/** What runs when nobody names a protocol, in the window and on the command line. */
export const PROTOCOL_DEFAULT = 'paxos';
