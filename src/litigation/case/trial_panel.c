#include "litigation/case/trial_panel.h"

#include "base/text.h"
#include "litigation/remand_for_retrial.h"

static bool is_separator(uint32_t rune)
{
    for (const uint32_t *one = U"、，,；;：: 　"; *one != 0; one++)
        if (rune == *one) return true;
    return false;
}

/* Takes the next word of *text, which is empty at the end. */
static struct bytes take_word(struct bytes *text)
{
    size_t begin = 0, end = 0, at = 0;
    while (at < text->n) {
        if (!is_separator(text_next_rune(*text, &at))) end = at;
        else if (end > begin) break;
        else begin = end = at;
    }
    const struct bytes word = bytes_slice(*text, begin, end);
    *text = bytes_slice(*text, at, text->n);
    return word;
}

struct trial_panel trial_panel_decode(struct bytes text)
{
    static const char *const titles[][2] = {
        {"审判长", "审　判　长"}, {"审判员", "审　判　员"}, {"人民陪审员", "人民陪审员"}};
    struct trial_panel p = {0};
    for (struct bytes word; (word = take_word(&text)).n > 0;) {
        size_t t = 0;
        while (t < COUNT_OF(titles) && !bytes_starts(word, bytes_str(titles[t][0]))) t++;
        if (t == COUNT_OF(titles) || (t == 0) != (p.n == 0) || p.n == PANEL_MEMBERS_MAX)
            return (struct trial_panel){0};
        struct bytes name = bytes_slice(word, strlen(titles[t][0]), word.n);
        if (name.n == 0) name = take_word(&text);
        if (name.n == 0 || trial_panel_has_member(&p, name)) return (struct trial_panel){0};
        p.members[p.n++] = (struct panel_member){bytes_str(titles[t][1]), name};
    }
    return p.n > 1 && p.n % 2 == 1 ? p : (struct trial_panel){0};
}

struct trial_panel trial_panel_of_case(const struct docket *d)
{
    const struct docket_entry *assigned = docket_find_last_entry(d, DOCKET_BIT(ASSIGNED), 0);
    return trial_panel_decode(bytes_str(assigned == NULL ? "" : assigned->panel));
}

bool trial_panel_has_member(const struct trial_panel *p, struct bytes name)
{
    for (size_t i = 0; i < p->n; i++)
        if (bytes_eq(p->members[i].name, name)) return true;
    return false;
}

/* A judge who was replaced before the last hearing has not sat. */
bool trial_panel_had_member_before_remand(const struct docket *d, struct bytes name)
{
    const struct docket_entry *remand = remand_find_newest_in_docket(d).remand_entry;
    bool                       is_assigned = false, has_heard = false;
    for (size_t i = 0; remand != NULL && i < d->stored_entries_n; i++) {
        const struct docket_entry *e = &d->stored_entries[i];
        if (e->is_struck || !docket_entry_precedes(e, remand)) continue;
        const struct trial_panel panel = trial_panel_decode(bytes_str(e->panel));
        const bool               is_named =
            bytes_eq(bytes_str(e->judge), name) || trial_panel_has_member(&panel, name);
        if (e->code == DOCKET_ASSIGNED) is_assigned = is_named;
        if (e->code == DOCKET_HEARING) has_heard = is_named;
        if (docket_entry_decides_claim(e) && (is_assigned || has_heard)) return true;
    }
    return is_assigned || has_heard;
}
