/* Exchanges suits and events with the courts' case system, another vendor's product that alone
 * assigns case numbers. Each province has a different one, so a mapping file translates its names
 * and codes (data/court/case-system-*.json). A suit that a clerk has approved is sent exactly once.
 * Some systems accept a case twice, so sending follows the rule of case_dispatch.h. */
#pragma once
#include <jansson.h>

#include "app/court/court_platform_context.h"
#include "host/http_client.h"

struct case_system_config {
    json_t *mapping; /* translates between the platform's and the case system's names; owned */
    json_t *complaint_field_rules; /* the filing rules' definition of each complaint field, by name;
                                      owned */
    struct buf  signing_secret;    /* the shared secret for signing requests; owned */
    const char *url;               /* base address, without final '/' */
    bool        has_other_cases;   /* the feed also reports cases that have no receipt ID */
};
void case_system_config_fini(
    struct case_system_config *s); /* Frees its contents. Use with DEFER. */
/* Loads the configuration for the court's case system: the file that maps field names and codes,
 * and the signing key. The mapping is validated against the built-in filing rules and `rules`,
 * which may be NULL. With GZ_MALFORMED, GZ_MISSING or GZ_IO, *why says what is wrong. */
enum gz_err case_system_load_config(const char *url, const char *mapping_path, const char *key_path,
                                    const struct court_filing_rule_versions *rules,
                                    struct case_system_config *out, struct buf *why);
/* Sends the next waiting suit to the court's case system, and sets *was_due if there was one. If
 * the case system may already have this suit, as after a restore from backup, the suit is returned
 * to the clerk instead. */
enum gz_err case_system_send_next_suit(const struct court *c, const struct case_system_config *s,
                                       struct db *db, struct http_client *http, bool *was_due);
struct case_feed;
struct feed_event;
/* Enters an event that has a receipt ID and a rule, or queues it until its suit is ready.
 * GZ_CONFLICT with *conflict: it contradicts the suit's final state, and nothing is stored. */
enum gz_err case_system_enter_event(struct case_feed *feed, const struct feed_event *event,
                                    struct buf *conflict);
/* Asks the case system for a suit's case number if none was reported within ten seconds of sending
 * the suit. The report can be lost when the case system crashes. *was_due is set if a suit was
 * waiting. */
enum gz_err case_system_poll_case_number(const struct court *c, const struct case_system_config *s,
                                         struct db *db, struct http_client *http, bool *was_due);
