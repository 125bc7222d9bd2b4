/* Helpers that build one staff correction of a suit before it is stored, and the state that they
 * share. A helper that refuses the correction appends its message to `why`. */
#pragma once
#include "app/evidence/enter_record_by_hand.h"
#include "app/litigation/correction/correct_suit.h"
#include "app/litigation/correction/next_draft_preview.h"

enum {
    CORRECTION_ITEMS_MAX = 40 /* limit on items that staff add to one list */,
    CORRECTION_REASON_SIZE = 512
};

struct suit_correction_builder {
    const struct litigation_context              *litigation;
    const struct correction_request              *request;
    struct buf                                   *why;
    struct next_draft_preview                     next_draft;
    struct correction_form                        form;
    const struct correctable_party_or_suit_field *fact;
    const json_t *party; /* The defendant that the request names, or NULL. */
    /* The values that the user typed into the form, by field key */
    json_t       *values;
    json_t       *correction, *edit_steps;
};

/* Describes one correction for the history that staff see: what was changed, from which value to
 * which. correction_set_summary takes ownership of the JSON references. */
struct correction_summary {
    const char *category, *complaint_row;
    json_t     *name, *before, *after;
    /* A key for what was corrected, by which repeated corrections of it are merged into one history
     * row. NULL: the correction gets a row of its own. */
    json_t     *subject_key;
};

void        suit_correction_builder_fini(struct suit_correction_builder *x);
enum gz_err correction_refuse_concurrent_edit(const struct suit_correction_builder *x);
enum gz_err correction_refuse_as_unchanged(const struct suit_correction_builder *x);
/* correction_form_value returns a validated answer, and correction_raw_request_value an unvalidated
 * field of the request body. Both return "" if there is none. */
const char *correction_form_value(const struct suit_correction_builder *x, const char *key);
const char *correction_raw_request_value(const struct suit_correction_builder *x, const char *key);
/* Joins the source and the reason that the user typed for a correction into one Chinese phrase:
 * "from SOURCE, REASON". */
const char *correction_format_reason(const struct suit_correction_builder *x,
                                     char out[CORRECTION_REASON_SIZE]);
/* Returns a new JSON object with the user's validated answers for these keys. The list of keys ends
 * with NULL. */
json_t *correction_form_values(const struct suit_correction_builder *x, const char *const *keys);
enum gz_err correction_set_summary(struct suit_correction_builder *x, struct correction_summary t);
/* Stores which fact a correction concerns, so that the page shows the correction beside it. An
 * empty party means a fact of the suit itself. Call it after correction_set_summary. */
enum gz_err correction_set_corrected_field_name(const struct suit_correction_builder *x,
                                                const char *party, const char *field_name);
enum gz_err correction_append_edit_step(const struct suit_correction_builder *x, json_t *step);
/* Adds to the correction a step that sets one JSON field: of the defendant whom the request names,
 * or else of the suit. A NULL value removes the field. */
enum gz_err correction_add_step_setting_field(const struct suit_correction_builder *x,
                                              const char *field_name, json_t *value);
/* Adds to the correction a step that adds an item to one of the suit's lists, or removes one.
 * `add_or_drop` is "add" or "drop". */
enum gz_err correction_add_step_editing_list(const struct suit_correction_builder *x,
                                             const char *list_name, const char *add_or_drop,
                                             json_t *item);
json_t     *correction_history_key_for_field(const struct suit_correction_builder *x,
                                             const char                           *field_name);
json_t     *correction_history_key_for_list_item(const struct suit_correction_builder *x,
                                                 const json_t                         *item);
/* Finds the element of `list` that equals the request's field "item". GZ_CONFLICT: somebody has
 * removed or changed it meanwhile. */
enum gz_err correction_find_list_item_named_in_request(const struct suit_correction_builder *x,
                                                       const json_t *list, json_t **out);
enum gz_err correction_check_list_below_item_limit(const struct suit_correction_builder *x,
                                                   const json_t                         *list);
struct manual_record_context correction_make_manual_record_context(
    const struct suit_correction_builder *x);
enum gz_err correction_check_uploaded_files(const struct suit_correction_builder *x);

/* Records an uploaded file as evidence and returns its id. The record's title gives the kind of
 * evidence and no person's name. An empty day means today. */
enum gz_err correction_record_uploaded_file(const struct suit_correction_builder *x,
                                            const char *kind, const char *day, struct bytes file,
                                            char id[ENTRY_ID_SIZE + 1]);
/* Records each uploaded file as evidence and adds it to the suit's evidence list. Each new list
 * item starts as a copy of `item_template`. Takes ownership of the template. */
enum gz_err correction_add_files_as_evidence(const struct suit_correction_builder *x,
                                             json_t *item_template, const char *day);

/* Appends the number of uploaded files to a correction's display text, and takes ownership of that
 * text. An upload then counts as a change even if no value has changed. */
json_t *correction_append_file_count_to_text(const struct suit_correction_builder *x,
                                             json_t                               *display_text);
#define TYPED_MEMBERS(x, ...) correction_form_values((x), (const char *const[]){__VA_ARGS__, NULL})
