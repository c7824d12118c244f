synod: 1
title: A program answers a step, and then forgets its term
nodes: 3
program: node forgets-term.mjs
trace:
  - n1 times out
  - all talk
  - n1 is asked to put 1 = 3
  - all talk
  - n2 crashes
  - n2 restarts
