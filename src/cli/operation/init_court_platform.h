/* Sets up the folder of the court's online filing platform, which runs beside the court's witness
 * process or chain node. */
#pragma once
#include "cli/operation/init_command_options.h"

/* Derives the court platform's configuration values from the command-line options, and adds them to
 * `values`. Fails if two addresses would use the same port. */
enum gz_err init_court_platform_add_template_values(struct init_transaction   *r,
                                                    const struct init_options *o, json_t *values);
/* Creates the court platform's signing keys, its rules for accepting filings, and the files for
 * connecting to the court's case management system. Adds the public keys to `description`. */
enum gz_err init_court_platform_create_files(struct init_transaction   *r,
                                             const struct init_options *o, const char *folder,
                                             json_t *description);
/* Writes the court platform's master keys, and then its config.yaml. filer_keys lists the public
 * keys that may file suits. */
enum gz_err init_court_platform_write_config(struct init_transaction *r, const char *folder,
                                             const json_t *filer_keys, json_t *values);
