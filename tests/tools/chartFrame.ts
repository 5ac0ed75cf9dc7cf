/** The room (px) of an enlarged statechart in a window of 1280 × 720. A browser test compares it with the page. */
export const CHART_FRAME = { width: 960, height: 661 }
