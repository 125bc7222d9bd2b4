/* Builds the actions (data/api/pages/bank/acts.json) with which staff correct a suit, for the pages
 * that report its problems. An action is posted to /api/suits/ID/events, or links to the settings.
 * The caller checks the user's permission. */
#pragma once
#include "app/litigation/screening_results.h"
#include "app/litigation/correction/next_draft_preview.h"
#include "app/litigation/correction/suit_correction_forms.h"

/* Appends to `actions` the buttons with which staff can fix a failed pre-suit check, if there are
 * any. `suit` is the suit that was checked. */
void correction_add_buttons_for_failed_check(const struct next_draft_preview *m, const json_t *suit,
                                             const struct screening_result *finding,
                                             json_t                        *actions);
void correction_add_buttons_for_suit_field(const struct next_draft_preview *m, const json_t *suit,
                                           const char *json_pointer, json_t *actions);
/* Offers to correct one of each defendant's details. `detail_kind` is "address", "phone" or
 * "identity". */
void correction_add_defendant_detail_buttons(const struct next_draft_preview *m,
                                             const char *detail_kind, json_t *actions);
/* Offers the form that adds evidence of the type `evidence_kind`. If `evidence_kind` is "", the
 * form asks for the type. `about` says whom or what the evidence concerns, and may be "". */
void correction_add_new_evidence_button(const struct next_draft_preview *m,
                                        const char *evidence_kind, const char *about,
                                        json_t *actions);
/* Offers to add sentences to a part of the complaint: facts, claims or remarks. */
void correction_add_complaint_text_button(const struct next_draft_preview *m, const char *section,
                                          json_t *actions);

/* Describes one correction form (suit_correction_forms.h) to be shown to the user as a button. */
struct correction_form_button {
    const char   *form_name;
    const char   *button_label; /* NULL: the button is labelled with the form's name. */
    /* The fields that the action sends without asking the user. correction_add_form_button takes
     * ownership of them. */
    json_t       *fixed_fields;
    const json_t *initial_values; /* The form's initial values by field key, or NULL. */
    const struct correctable_party_or_suit_field *fact;
};
void correction_add_form_button(const struct next_draft_preview *m, struct correction_form_button o,
                                json_t *actions);
/* Offers to correct one fact of a defendant, or of the suit if `defendant` is NULL. The button says
 * 更正 (correct), or 填写 (fill in) if the fact has no value yet. */
void correction_add_button_for_suit_fact(const struct next_draft_preview              *m,
                                         const json_t                                 *defendant,
                                         const struct correctable_party_or_suit_field *fact,
                                         json_t                                       *actions);
/* Offers a form about one defendant. `form` is "guarantee" (correct the guarantee), "successor"
 * (name a successor) or "unsued" (remove the defendant from the suit). */
void correction_add_defendant_form_button(const struct next_draft_preview *m,
                                          const json_t *defendant, const char *form,
                                          const char *button_label, json_t *actions);
/* Offers to replace (替换文件) or exclude (不予采用) an item of evidence, whether it is in the
 * draft or was added since. */
void correction_add_replace_evidence_buttons(const struct next_draft_preview *m,
                                             const json_t *evidence_item, json_t *actions);
