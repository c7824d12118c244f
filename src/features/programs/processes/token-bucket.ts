export class TokenBucket {
  private readonly burst: number;
  private readonly perSecond: number;
  private left: number;
  private refilledAt = performance.now();

  constructor(burst: number, perSecond: number) {
    this.burst = burst;
    this.perSecond = perSecond;
    this.left = burst;
  }

  grant(amount: number): void {
    this.left = Math.min(this.burst, this.left + amount);
  }

  take(amount: number): boolean {
    const now = performance.now();
    this.grant(((now - this.refilledAt) / 1000) * this.perSecond);
    this.refilledAt = now;
    if (amount > this.left) return false;
    this.left -= amount;
    return true;
  }
}
