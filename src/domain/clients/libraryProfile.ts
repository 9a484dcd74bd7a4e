/** What the product knows about a client library besides its model: how to detect it, and what to advise. */
import type { TaskCommand } from '../../../models/client/tasks.ts';
import type { LibraryPlan } from './libraryPlan.ts';

export type LibraryOptionValues = LibraryPlan['options'];

/** The options that make one version of a library leave an unresponsive master. */
export interface LibraryAdvice {
  /** The options worth trying, smallest change first. Only a simulation can tell which of them help. */
  readonly candidates: readonly LibraryOptionValues[];
  /** The candidate that docs/reference/clients.md recommends, if it is not the first. */
  readonly recommended?: LibraryOptionValues;
  /** Candidates to try instead for clients that read, block or subscribe. */
  readonly byCommand?: Partial<Record<TaskCommand, readonly LibraryOptionValues[]>>;
  /** True if, with default options, the library may wait for minutes after the master's host goes down. */
  readonly isSticky: boolean;
  /** Replaces {@link OptionForm.keywords} for this version. */
  readonly keywords?: readonly string[];
  /** `recorded` if the fixtures hold runs of this version of the real library with the recommended options. */
  readonly evidence: 'recorded' | 'read from source';
}

/** How options are written down: in the library's own API, or in the settings of a framework. */
export interface OptionForm {
  /** Formats each option as a separate piece of source code. */
  format(options: LibraryOptionValues, version: string): string[];
  /** The language tag of the snippet's Markdown code block. */
  readonly language: string;
  /** Returns code that creates a client with the options, for docs/reference/clients.md. */
  snippet(options: LibraryOptionValues, version: string): string;
  /** A warning for docs/reference/clients.md about behaviour that its table of outages does not show. */
  readonly caution?: string;
  /** A sentence for `run` about what the figures leave out. */
  readonly limit?: string;
  /** Words in a project's source that show that it already sets the advised options. By default their names. */
  readonly keywords?: readonly string[];
}

/** A framework that creates the library's client, so that its users set options in another form. */
export interface Framework extends OptionForm {
  /** The name in reports, such as `Spring Boot`. */
  readonly title: string;
  /** Packages that bring the library with them. A Python extra is written `celery[redis]`. */
  readonly packages: readonly string[];
  /** Packages that show the framework only if the project also depends on the library. */
  readonly companions?: readonly string[];
  /** Packages with which the framework uses another library instead. */
  readonly displacedBy?: readonly string[];
  /** The first version of the framework that uses the library, and the first that sets `defaults`. */
  readonly since?: { readonly library: string; readonly defaults: string };
  /** The version of the library that a version of the framework brings. Null or absent for the current release. */
  libraryVersion?(frameworkVersion: string | null): string | null;
  /** The library options that the framework sets by itself. */
  readonly defaults?: LibraryOptionValues;
  /** Replaces the library's advice, if the framework cannot pass on all options. */
  advice?(version: string): LibraryAdvice;
}

export type Ecosystem = 'npm' | 'pypi' | 'go' | 'maven' | 'nuget' | 'rubygems';

export interface LibraryProfile extends OptionForm {
  readonly ecosystem: Ecosystem;
  /** The packages that have the library's version. Maven's are `group:artifact`; Go's have no `/v9`. */
  readonly packages: readonly string[];
  /** Returns the advice for a key of the model's `versions`. */
  advice(version: string): LibraryAdvice;
  /** The drawback of setting each option, by the option's dotted path. */
  readonly costs: Readonly<Record<string, string>>;
  /** By the name that `--client` and `like` accept, such as `spring-boot`. */
  readonly frameworks?: Readonly<Record<string, Framework>>;
}
