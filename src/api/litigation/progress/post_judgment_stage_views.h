/* Builds the stages of a decided suit for the web UI (JudgedStage in
 * data/api/pages/bank/judged.json): money recovered, enforcement, appeal and judgment. */
#pragma once
#include "api/ui_action_button.h"
#include "app/litigation/judged/judgment_forms.h"
#include "app/litigation/deadline/loan_deadlines.h"
#include "store/people/user_account.h"

struct post_judgment_context {
    struct decided_suit_context  suit;
    const struct loan_deadlines *loan;
    const struct account        *who;
    struct db                   *db;
};
/* Appends the stages that follow a suit's judgment to `stages`, latest first. */
enum gz_err post_judgment_append_stages(const struct post_judgment_context *o, json_t *stages);

struct post_judgment_stage {
    /* The page section as a JSON object, and borrowed pointers to its four arrays. */
    json_t *json, *texts, *facts, *items, *actions;
    bool    has_state;
};
/* Each function fills one section, such as appeal, of a decided suit's page. The caller sets the
 * section's key and name. The section is shown only if the function gives it a status. */
void post_judgment_fill_balance_stage(const struct post_judgment_context *o,
                                      struct post_judgment_stage         *stage);
void post_judgment_fill_agreement_stage(const struct post_judgment_context *o,
                                        struct post_judgment_stage         *stage);
void post_judgment_fill_recovery_stage(const struct post_judgment_context *o,
                                       struct post_judgment_stage         *stage);
void post_judgment_fill_enforcement_stage(const struct post_judgment_context *o,
                                          struct post_judgment_stage         *stage);
void post_judgment_fill_appeal_stage(const struct post_judgment_context *o,
                                     struct post_judgment_stage         *stage);
void post_judgment_fill_judgment_stage(const struct post_judgment_context *o,
                                       struct post_judgment_stage         *stage);

/* Returns the address of a stored paper as a new string, or NULL. `paper` may be NULL. */
json_t *post_judgment_paper_address(const struct decided_suit_context *s,
                                    const struct received_decision    *paper);
/* Appends the button that marks an event as changing the debt. */
void    post_judgment_offer_stop(const struct post_judgment_context *o, json_t *actions);
/* Returns whether the judgment is not yet final and staff have not yet entered what it orders. The
 * suit's page then hides its sections about money, which would only push the judgment out of
 * view. */
bool    judgment_is_neither_final_nor_recorded(const struct post_judgment_context *o);
/* Sets the status label and colour shown for one stage of a decided suit, such as enforcement.
 * `date_text` is the date of that status; NULL or "" if none. */
void    post_judgment_stage_set_status(struct post_judgment_stage *stage, const char *colour,
                                       const char *status_label, const char *date_text);
/* Adds a sentence to one stage on a decided suit's page. Takes ownership of `text`, and adds
 * nothing if it is NULL. The next function does the same for a labelled value. */
void    post_judgment_stage_add_text(struct post_judgment_stage *stage, json_t *text);
void    post_judgment_stage_add_labelled_row(struct post_judgment_stage *stage, const char *label,
                                             json_t *text);
/* Appends a button to `actions` if the user may record a suit's events by hand. Takes ownership of
 * `form`, the button's form fields, which may be NULL. */
void    post_judgment_add_action_button(const struct post_judgment_context *o, json_t *actions,
                                        struct ui_action_button act, json_t *form);
void    post_judgment_add_button_to_revoke_entry(const struct post_judgment_context *o,
                                                 json_t *actions, const char *button_label,
                                                 const char *record_id);
/* sentence_with_yuan_json returns a new string with an amount such as "12,000.00 元" between
 * `before` and `after`. sentence_with_date_json does the same with a date such as "2026年3月1日",
 * and returns NULL for an unset date. */
json_t *sentence_with_yuan_json(const char *before, int64_t amount_fen, const char *after);
json_t *sentence_with_date_json(const char *before, struct date day, const char *after);
/* Returns the name of an account's holder, as a new string. */
json_t *post_judgment_staff_name_json(const struct post_judgment_context *o, const char *account);
