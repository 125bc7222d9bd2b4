#include "robot/label_dictionary_edit.h"

#include "base/text.h"
#include "host/json_ref.h"
#include "host/saved_text.h"
#include "robot/label_dictionary.h"

#define ORDER_MARK "\xef\xbb\xbf"

/* An edit that replaces the bytes from..to with `replacement`. */
struct text_splice {
    size_t     from, to;
    struct buf replacement;
    bool       inserts_line;
};

static void text_splice_fini(struct text_splice *s)
{
    buf_fini(&s->replacement);
}

void label_synonym_file_edit_fini(struct label_synonym_file_edit *e)
{
    buf_fini(&e->text);
}

/* --- Finding offsets in the text of the label synonyms file ----------------------------------- */

static size_t line_start_offset(struct bytes text, unsigned line)
{
    size_t at = 0;
    for (; line > 1 && at < text.n; at++) line -= text.p[at] == '\n';
    return at;
}

static size_t line_end_offset(struct bytes text, size_t at)
{
    while (at < text.n && text.p[at] != '\n' && text.p[at] != '\r') at++;
    return at;
}

static const char *detect_line_ending(struct bytes text)
{
    return bytes_find(text, '\r') < text.n ? "\r\n" : "\n";
}

static size_t offset_after_blanks(struct bytes text, size_t at)
{
    while (at < text.n && text.p[at] == ' ') at++;
    return at;
}

/* Returns the offset just after the next occurrence of the punctuation character `mark`. Its
 * full-width form also counts, because staff type both. */
static size_t offset_after_punctuation(struct bytes text, size_t at, uint32_t mark,
                                       uint32_t full_width_mark)
{
    while (at < text.n) {
        const uint32_t r = text_next_rune(text, &at);
        if (r == mark || r == full_width_mark) break;
    }
    return at;
}

static size_t offset_after_yaml_key(struct bytes text, const struct yaml_node *member)
{
    const size_t   from = line_start_offset(text, member->line);
    const uint8_t *key = memmem(text.p + from, text.n - from, member->key.p, member->key.n);
    const size_t   at = key == NULL ? from : (size_t)(key - text.p) + member->key.n;
    return offset_after_punctuation(text, at, ':', U'：');
}

/* Returns the offset after the last item of the bracketed list that begins at `at`. */
static size_t offset_after_last_list_item(struct bytes text, size_t at)
{
    size_t   end = at;
    uint32_t quote = 0;
    for (uint32_t before = 0, r; at < text.n; before = r) {
        r = text_next_rune(text, &at);
        if (quote == 0 && (r == ']' || r == U'］' || r == U'】')) break;
        if (quote == 0 && r == '#' && before <= ' ') at = line_end_offset(text, at);
        else if (quote != 0 || (r > ' ' && r != ',' && r != U'，')) end = at;
        if (r == quote) quote = 0;
        else if (quote == 0 && (r == '\'' || r == '"')) quote = r;
    }
    return end;
}

static enum gz_err append_yaml_scalar(struct bytes word, struct buf *out)
{
    bool is_plain = true;
    if (word.n == 0 || word.n > DICTIONARY_EDIT_WORD_MAX || !text_is_utf8(word))
        return GZ_MALFORMED;
    for (size_t at = 0; at < word.n;) {
        const uint32_t r = text_next_rune(word, &at);
        if (text_is_hidden_rune(r)) return GZ_MALFORMED;
        is_plain &= (r >= 0x3400 && r <= 0x9fff) || (r | 0x20) - 'a' < 26;
    }
    if (is_plain) return buf_add(out, word);
    TRY(buf_add_byte(out, '\''));
    for (size_t i = 0; i < word.n; i++) {
        if (word.p[i] == '\'') TRY(buf_add_byte(out, '\''));
        TRY(buf_add_byte(out, word.p[i]));
    }
    return buf_add_byte(out, '\'');
}

/* Starts a new line below `line`, with the same indentation. */
static enum gz_err splice_new_indented_line(struct bytes text, unsigned line, struct text_splice *s)
{
    const size_t begin = line_start_offset(text, line);
    s->from = s->to = line_end_offset(text, begin);
    s->inserts_line = true;
    TRY(buf_add_str(&s->replacement, detect_line_ending(text)));
    return buf_add(&s->replacement, bytes_slice(text, begin, offset_after_blanks(text, begin)));
}

static const struct yaml_node *last_yaml_child(const struct yaml_node *node)
{
    const struct yaml_node *last = node->first;
    while (last != NULL && last->next != NULL) last = last->next;
    return last;
}

static enum gz_err splice_synonym_into_yaml_list(struct bytes text, const struct yaml_node *list,
                                                 const char *word, struct text_splice *s)
{
    if (list->count > 0 && !list->first->bracketed) {
        TRY(splice_new_indented_line(text, last_yaml_child(list)->line, s));
        return buf_add_all(&s->replacement, "- ", word);
    }
    size_t at = offset_after_yaml_key(text, list);
    for (uint32_t r = 0; at < text.n && r != '[' && r != U'［' && r != U'【';)
        r = text_next_rune(text, &at);
    s->from = s->to = offset_after_last_list_item(text, at);
    return buf_add_all(&s->replacement, list->count > 0 ? ", " : "", word);
}

/* Adds the first synonym to an entry that has none. */
static enum gz_err splice_first_synonym(struct bytes text, const struct yaml_node *entry,
                                        const char *word, struct text_splice *s)
{
    s->from = s->to = offset_after_yaml_key(text, entry);
    if (entry->kind == YAML_SCALAR && entry->text.n == 0)
        return buf_add_all(&s->replacement, " [", word, "]");
    if (entry->kind == YAML_SCALAR) {
        s->to = offset_after_blanks(text, s->from) + entry->text.n + (entry->plain ? 0 : 2);
        return buf_add_all(&s->replacement, " {又叫: [", word,
                           "], 类型: ", (const char *)entry->text.p, "}");
    }
    if (entry->count == 0 || entry->first->bracketed) {
        s->from = s->to = offset_after_punctuation(text, s->from, '{', U'｛');
        return buf_add_all(&s->replacement, "又叫: [", word, entry->count > 0 ? "], " : "]");
    }
    const size_t begin = line_start_offset(text, entry->first->line);
    TRY(splice_new_indented_line(text, entry->line, s));
    TRY(buf_add(&s->replacement, bytes_slice(text, begin, offset_after_blanks(text, begin))));
    return buf_add_all(&s->replacement, "又叫: [", word, "]");
}

static enum gz_err splice_new_dictionary_entry(struct bytes text, struct bytes name,
                                               const char *word, struct text_splice *s)
{
    s->from = text.n;
    while (s->from > 0 && (text.p[s->from - 1] == '\n' || text.p[s->from - 1] == '\r')) s->from--;
    s->to = s->from;
    s->inserts_line = true;
    TRY(buf_add_str(&s->replacement, detect_line_ending(text)));
    TRY(append_yaml_scalar(name, &s->replacement));
    return buf_add_all(&s->replacement, ": [", word, "]");
}

static enum gz_err parse_dictionary_text(struct bytes text, struct label_dictionary **out)
{
    DEFER(buf_fini) struct buf why = {0};
    return label_dictionary_parse("", text, out, &why);
}

static bool entry_has_synonym(const struct label_dictionary_entry *entry, struct bytes synonym)
{
    const struct yaml_node *m =
        entry == NULL || entry->synonyms == NULL ? NULL : entry->synonyms->first;
    while (m != NULL && !bytes_eq(m->text, synonym)) m = m->next;
    return m != NULL;
}

/* Checks that the edited file of label synonyms differs from the old one only by this one
 * synonym. */
static enum gz_err check_only_synonym_added(const struct label_dictionary *before,
                                            struct bytes text, struct bytes name, struct bytes word)
{
    DEFER(label_dictionary_free) struct label_dictionary *after = NULL;
    TRY(parse_dictionary_text(text, &after));
    if (label_dictionary_entry_count(after) !=
        label_dictionary_entry_count(before) + (label_dictionary_find_entry(before, name) == NULL))
        return GZ_MALFORMED;
    for (size_t i = 0; i < label_dictionary_entry_count(after); i++) {
        const struct label_dictionary_entry *now = label_dictionary_entry_at(after, i),
                                            *old = label_dictionary_find_entry(before, now->name);
        DEFER(json_unref) json_t *had = label_dictionary_list_synonyms(before, now->name);
        DEFER(json_unref) json_t *new_synonyms = label_dictionary_list_synonyms(after, now->name);
        if (bytes_eq(now->name, name))
            json_array_append_new(had, json_stringn((const char *)word.p, word.n));
        if (!json_equal(had, new_synonyms) || (old != NULL && old->type != now->type))
            return GZ_MALFORMED;
    }
    return GZ_OK;
}

static enum gz_err apply_text_splice(struct bytes text, const struct text_splice *s,
                                     struct label_synonym_file_edit *e)
{
    TRY(buf_add(&e->text, bytes_slice(text, 0, s->from)));
    TRY(buf_add(&e->text, buf_bytes(&s->replacement)));
    const size_t at = e->text.n;
    TRY(buf_add(&e->text, bytes_slice(text, s->to, text.n)));
    const struct bytes all = buf_bytes(&e->text);
    e->line = 1;
    for (size_t i = 0; i < at; i++) e->line += all.p[i] == '\n';
    e->line_text = bytes_slice(all, line_start_offset(all, e->line), line_end_offset(all, at));
    if (bytes_starts(e->line_text, BYTES_LIT(ORDER_MARK)))
        e->line_text = bytes_slice(e->line_text, strlen(ORDER_MARK), e->line_text.n);
    e->is_line_inserted = s->inserts_line;
    return GZ_OK;
}

enum gz_err label_dictionary_add_synonym(struct bytes file_text, struct bytes name,
                                         struct bytes synonym, struct label_synonym_file_edit *out)
{
    DEFER(buf_fini) struct buf                                         held = {0}, scalar = {0};
    DEFER(label_dictionary_free) struct label_dictionary              *before = NULL;
    DEFER(text_splice_fini) struct text_splice                         s = {0};
    DEFER(label_synonym_file_edit_fini) struct label_synonym_file_edit e = {0};
    struct bytes                                                       text;
    TRY(saved_text(file_text, &held, &text));
    TRY(parse_dictionary_text(text, &before));
    TRY(append_yaml_scalar(synonym, &scalar));
    TRY(buf_add_byte(&scalar, 0));
    const struct label_dictionary_entry *entry = label_dictionary_find_entry(before, name);
    const char                          *yaml_scalar = (const char *)scalar.p;
    if (entry_has_synonym(entry, synonym)) return GZ_CONFLICT;
    if (entry == NULL) TRY(splice_new_dictionary_entry(text, name, yaml_scalar, &s));
    else if (entry->synonyms != NULL)
        TRY(splice_synonym_into_yaml_list(text, entry->synonyms, yaml_scalar, &s));
    else TRY(splice_first_synonym(text, entry->node, yaml_scalar, &s));
    if (s.to > text.n) return GZ_MALFORMED;
    if (!bytes_eq(text, file_text)) TRY(buf_add_str(&e.text, ORDER_MARK));
    TRY(apply_text_splice(text, &s, &e));
    TRY(check_only_synonym_added(before, buf_bytes(&e.text), name, synonym));
    *out = e;
    e = (struct label_synonym_file_edit){0};
    return GZ_OK;
}
