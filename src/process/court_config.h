/* The configuration of the court platform. */
#pragma once
#include <jansson.h>

#include "app/court/admitted_filer_keys.h"
#include "process/process_config.h"

/* The court platform's name on its pages ("court case intake"), which is also the organisational
 * unit of its administrators. */
#define COURT_HOUSE "法院受理"

extern const struct config_row court_config[];
extern const size_t            court_config_n;

/* Reads the admitted filers from the setting `filers`. The caller frees *list, whose strings are
 * borrowed from `c`. Returns GZ_MALFORMED with the reason in *why. */
enum gz_err court_read_admitted_filers(const struct config *c, struct admitted_filer_key **list,
                                       size_t *n, struct buf *why);
/* Reads one entry of the setting `filers`, the organisations that may file suits with the court.
 * Returns GZ_MALFORMED if the entry's key or a date is invalid. */
enum gz_err court_read_admitted_filer(const struct config *m, struct admitted_filer_key *out);

/* Returns a new JSON object with the full names of the chain's member organisations and the URL of
 * the evidence verification page. The URL's host is taken from the setting `party_url`, or else
 * `pages_url`. */
json_t *court_member_names_and_verify_url_json(const struct config *c);

enum { IDENTITY_KEYS_MAX = 8 };
struct identity_provider_keys {
    size_t                    n;
    struct admitted_filer_key public_keys[IDENTITY_KEYS_MAX];
};
struct config_error {
    const char *setting, *message; /* The setting and the message; NULL if there is no error. */
};
/* Reads the identity services' public keys (the setting `identity_keys`), and returns the first
 * error in the settings of the defendants' web pages. */
struct config_error court_read_defendant_portal_settings(const struct config           *c,
                                                         struct identity_provider_keys *out);
