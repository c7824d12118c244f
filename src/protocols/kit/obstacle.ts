/** Why a step is impossible, as data. Events store it, so neither its wording nor a node's name enters a digest. */
import type { NodeId } from './actors.ts';

/** A code, and the facts that its sentence needs. */
export interface Obstacle {
  readonly code: string;
}

export type Namer = (node: NodeId) => string;

/** A protocol's title, and its words for a rank and a slot. */
export interface ObstacleContext {
  readonly title: string;
  readonly rank: string;
  readonly slot: string;
}

/** For each code, the clause that words it, without a full stop. */
export interface ObstacleWords<Context = never> {
  readonly [code: string]: (facts: never, name: Namer, context: Context) => string;
}

/** Returns the constructor of the obstacles that a table words, which checks their facts against it. */
export function obstaclesOf<Words extends ObstacleWords>() {
  return <Code extends keyof Words & string>(code: Code, facts: Parameters<Words[Code]>[0]): Obstacle => ({
    code,
    ...(facts as object),
  });
}

export function isObstacle(plan: object): plan is Obstacle {
  return 'code' in plan;
}
