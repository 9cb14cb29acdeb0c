import type { Shared } from './windows.ts';

/** The dark or light theme, synchronized between the presenter and projector windows. */
export class Theme implements Shared {
  /** Called when the theme is toggled in this window. */
  onUse: (theme: Theme) => void = () => {};

  get state(): boolean {
    return document.documentElement.classList.contains('light');
  }

  adopt(light: boolean): void {
    document.documentElement.classList.toggle('light', light);
  }

  givesWayTo(): boolean {
    return !this.state;
  }

  toggle(): void {
    this.adopt(!this.state);
    this.onUse(this);
  }
}
