/** node:os as far as the readers of deployments use it, for the page: nobody is at home there. */
export const homedir = () => '/';
