/* Sets up the folder of the court's online filing platform, which runs beside the court's witness
 * process or chain node. */
#pragma once
#include "cli/operation/init_command_options.h"

/* Adds the template values for the platform's configuration that follow from the command-line
 * options. Refuses addresses that share a port. */
enum gz_err init_court_platform_add_template_values(struct init_transaction   *r,
                                                    const struct init_options *o, json_t *values);
/* Writes the court platform's files that need no input from other organisations. These are its
 * signing keys, its rules for accepting filings (for the courts given by --court), and the field
 * mapping and key for the court's case management system. The public keys are added to
 * `description`. */
enum gz_err init_court_platform_create_files(struct init_transaction   *r,
                                             const struct init_options *o, const char *folder,
                                             json_t *description);
/* Writes the court platform's master keys, and then its config.yaml. filer_keys lists the public
 * keys that may file suits. */
enum gz_err init_court_platform_write_config(struct init_transaction *r, const char *folder,
                                             const json_t *filer_keys, json_t *values);
