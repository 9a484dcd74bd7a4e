/** A browser cannot render charts or playbooks. */
export const needsRendering = (): boolean => false;
export const readRendered = (): null => null;
