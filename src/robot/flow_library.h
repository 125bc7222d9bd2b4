/* All of a bank's robot scripts (flows), and their table of label synonyms. They are loaded from a
 * folder, or else from the copies built into the program. Read-only once opened. */
#pragma once
#include "robot/flow_definition.h"
#include "robot/suit_term_translation.h"
#include "robot/label_dictionary.h"

enum { FLOW_LIBRARY_MAX = 200 }; /* The most flows that a library holds. */

struct flow_library;
/* Loads all robot scripts (flows) and their table of label synonyms. Returns GZ_MALFORMED if a file
 * is invalid, with all errors in *why. */
enum gz_err flow_library_open(const char *folder, struct flow_library **out, struct buf *why);
/* Destructor, for scope-exit cleanup with DEFER. */
void        flow_library_close(struct flow_library **s);
const struct label_dictionary       *flow_library_dictionary(const struct flow_library *s);
const struct suit_term_translations *flow_library_suit_term_translations(
    const struct flow_library *s);
size_t             flow_library_count(const struct flow_library *s);
/* Returns the flow at index i. *id receives its file name without .yaml. */
const struct flow *flow_library_at(const struct flow_library *s, size_t i, const char **id);
/* Returns the flow whose file name, without .yaml, is `id`, or NULL. */
const struct flow *flow_library_find(const struct flow_library *s, const char *id);
/* Returns true if any flow for this website has a step that must never be repeated, such as
 * submitting a filing. */
bool flow_library_has_once_only_step(const struct flow_library *s, struct bytes system);
