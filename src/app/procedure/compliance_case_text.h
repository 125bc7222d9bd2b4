/* Describes the steps of a case (such as a complaint or an incident) as plain text, and drafts
 * letters from them. */
#pragma once
#include "app/procedure/compliance_case.h"

const char *incident_grade_label(const struct incident_facts_and_reports *x);
enum gz_err append_beijing_date_time(int64_t unix_s, struct buf *out);
enum gz_err append_yuan_amount(int64_t fen, struct buf *out);
enum gz_err incident_append_impact_text(const int64_t facts[INCIDENT_FACTS], struct buf *out);

struct compliance_event_display_options {
    /* Whether to show the reason for a case's step, and its free-text fields. Choices, amounts and
     * dates are always shown. */
    bool shows_reason, shows_free_texts;
};
enum gz_err compliance_case_append_event_as_text(struct db *db, const struct compliance_case *f,
                                                 size_t                                  step_index,
                                                 struct compliance_event_display_options shown,
                                                 struct buf                             *out);
/* Drafts a report on the case for a supervisory authority. Brackets mark the parts that a person
 * must still fill in. */
enum gz_err compliance_draft_regulator_report(struct db *db, const struct compliance_case *f,
                                              struct bytes branch_name, const char *authority,
                                              const char *title, struct buf *out);
enum gz_err compliance_draft_service_shutdown_notice(const struct compliance_case *f,
                                                     struct buf                   *out);
