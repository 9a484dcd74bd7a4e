/** Browser shim for the part of node:crypto that the deployment loaders use. The lab leaves certificates unchecked. */
export class X509Certificate {
  constructor() {
    throw new Error('a browser cannot parse certificates');
  }
}
