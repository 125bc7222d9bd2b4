/* The folder of the courts' platform, beside a court's witness or its node of the chain. */
#pragma once
#include "cli/operation/init_options.h"

/* What templates need of the options in values; refuses addresses that share a port. */
enum gz_err init_platform_values(struct init_run *r, const struct init_options *o, json_t *values);
/* What needs nobody else: the keys of receipts and call-backs (into described), the rules of
 * receiving with the courts of --court, the mapping and the key of the case system. */
enum gz_err init_platform_create(struct init_run *r, const struct init_options *o,
                                 const char *folder, json_t *described);
/* Master keys and, last, config.yaml. filers: the keys of those who are admitted. */
enum gz_err init_platform_configure(struct init_run *r, const struct init_options *o,
                                    const char *folder, const json_t *filers, json_t *values);
