import { catalogue } from '../../properties/index.ts';

export const propertiesNamed = (...names) =>
  names.map((name) => catalogue.find((each) => each.name === name));
