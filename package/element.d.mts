/** The detail of the events `moment` and `finished` of `<water-cooler>`: time in seconds, and the share of favourites that are known. */
export interface Moment {
  time: number;
  agreement: number;
  messages: number;
}

/** The element `<water-cooler>`, defined by `import "watercooler/element"`. */
export interface WaterCooler extends HTMLElement {
  /** Gives commands, like `heal`; before the frame is ready they wait. */
  tell(commands: string): void;
}

declare global {
  interface HTMLElementTagNameMap {
    "water-cooler": WaterCooler;
  }
}
