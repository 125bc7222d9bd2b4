/* The versions of the courts' acceptance rules, read from a folder or built in from data/court/.
 * Each version applies to filings received from its first day until the next version begins. */
#pragma once
#include "base/embedded.h"
#include "litigation/court_filing_rules.h"
#include "litigation/working_day_calendar.h"

enum { COURT_RULES_MAX = 64 };

extern const struct embedded_file court_policies[];
extern const size_t               court_policies_n;

struct court_filing_rule_versions;
/* Loads the courts' filing rules from `folder`, one edition per *.json file, or the built-in rules
 * if `folder` is "". Fails with GZ_MALFORMED, GZ_IO, GZ_MISSING, or GZ_CONFLICT (two editions share
 * a number or start date), and adds a line to *why. */
enum gz_err court_rules_open(const char *folder, struct court_filing_rule_versions **out,
                             struct buf *why);
void        court_rules_close(
    struct court_filing_rule_versions **r); /* Frees the rules. Use with DEFER. */
/* Returns the version of the acceptance rules in force on `day`, or the earliest if none has
 * begun. */
const struct court_filing_rules *court_rules_in_force_on(const struct court_filing_rule_versions *r,
                                                         struct date day);
/* Returns the version of the acceptance rules with this number, or NULL. */
const struct court_filing_rules *court_rules_find_version(
    const struct court_filing_rule_versions *r, uint64_t version);
/* Returns the first version of the acceptance rules that comes into force after `day`, or NULL. */
const struct court_filing_rules *court_rules_next_version(
    const struct court_filing_rule_versions *r, struct date day);
