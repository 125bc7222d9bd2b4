/* The judges who try a case. An assignment names a panel (合议庭) in the order of its signatures,
 * such as 审判长张三、审判员李四、人民陪审员王五. Pure. */
#pragma once
#include "base/bytes.h"
#include "litigation/case_docket.h"

enum { PANEL_MEMBERS_MAX = 7, PANEL_TEXT_MAX = 200 };

struct panel_member {
    struct bytes title, name; /* The title is spaced as in a signature. The name is borrowed. */
};
struct trial_panel {
    struct panel_member members[PANEL_MEMBERS_MAX];
    size_t              n;
};

/* Returns an empty panel unless the text names an odd number of at least three different people, of
 * whom only the first presides (LAW 民事诉讼法#40). */
struct trial_panel trial_panel_decode(struct bytes text);
/* Returns the panel of the newest assignment, which may be empty. */
struct trial_panel trial_panel_of_case(const struct docket *d);
bool               trial_panel_has_member(const struct trial_panel *p, struct bytes name);
/* Whether this person sat in a trial whose decision was remanded (LAW 民事诉讼法#41). */
bool               trial_panel_had_member_before_remand(const struct docket *d, struct bytes name);
