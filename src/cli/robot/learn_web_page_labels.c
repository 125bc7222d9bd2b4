#include "cli/robot/learn_web_page_labels.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "base/text.h"
#include "host/error_text.h"
#include "host/file.h"
#include "host/json_type_conversions.h"
#include "robot/label_dictionary_edit.h"

enum { CHOICES_SHOWN = 9, NEW_FILE_MODE = 0644 };

void page_label_teaching_session_fini(struct page_label_teaching_session *l)
{
    json_decref(l->declined);
}

/* --- Saving the website labels that the user has taught the robot ----------------------------- */

/* Saves in the robot's file of known labels that a website uses `label` for the field `name`. The
 * file is read again first, because the user may have edited it. If it is missing, it is created
 * from the labels in memory. */
static enum gz_err add_label_to_dictionary_file(struct page_label_teaching_session *l,
                                                const char *name, const char *label)
{
    DEFER(buf_fini) struct buf                                         file = {0};
    DEFER(label_synonym_file_edit_fini) struct label_synonym_file_edit edit = {0};
    char                                                               real[PATH_MAX];
    struct stat s = {.st_mode = NEW_FILE_MODE};
    const char *path = label_dictionary_file_path(l->dictionary);
    if (realpath(path, real) != NULL && stat(real, &s) == 0) {
        path = real;
        TRY(file_read(path, YAML_SIZE_MAX, &file));
    } else TRY(buf_add(&file, label_dictionary_file_text(l->dictionary)));
    TRY(label_dictionary_add_synonym(buf_bytes(&file), bytes_str(name), bytes_str(label), &edit));
    TRY(file_replace(path, buf_bytes(&edit.text), s.st_mode & 0777));
    TRY(label_dictionary_reload_from_text(l->dictionary, buf_bytes(&edit.text)));
    fprintf(stderr, "已写入 %s:%u: %.*s\n", label_dictionary_file_path(l->dictionary), edit.line,
            (int)edit.line_text.n, (const char *)edit.line_text.p);
    l->labels_added++;
    return GZ_OK;
}

static bool save_label_or_print_error(struct page_label_teaching_session *l, const char *name,
                                      const char *label)
{
    const enum gz_err e = add_label_to_dictionary_file(l, name, label);
    const char       *cause = e == GZ_CONFLICT ? "该别名已存在"
                              : e == GZ_MALFORMED
                                  ? "该别名无法写入，或词典有缺陷：请用 guzheng robot check 核对"
                                  : error_text(e);
    if (e != GZ_OK)
        fprintf(stderr, "未写入 %s：%s\n", label_dictionary_file_path(l->dictionary), cause);
    return e == GZ_OK;
}

/* --- Asking the user to identify an unknown page label ---------------------------------------- */

/* Returns the JSON key under which `question` holds the term that the user is asked about. It is
 * "name" if the robot could not find a known field on the page. It is "word" if the page has a
 * label that the robot does not know. */
static const char *json_key_of_asked_label_or_field(const json_t *question)
{
    return json_object_get(question, "name") != NULL ? "name" : "word";
}

static const char *label_choice_text(const json_t *question, size_t choice_index)
{
    const json_t *choice = json_array_get(json_object_get(question, "choices"), choice_index);
    return json_member_str(choice, json_object_get(question, "name") != NULL ? "word" : "name");
}

/* Prints a page's text without control characters, so that it cannot control the terminal. */
static void print_sanitised_page_text(const char *text)
{
    const struct bytes all = bytes_str(text);
    for (size_t at = 0, next = 0; at < all.n; at = next)
        if (!text_is_hidden_rune(text_next_rune(all, &next)))
            (void)fwrite(all.p + at, 1, next - at, stderr);
}

static void print_label_question(unsigned script_line, const json_t *question, size_t choices_max)
{
    const json_t *choices = json_object_get(question, "choices");
    const bool    is_of_name = json_object_get(question, "name") != NULL;
    fprintf(stderr, "\n第 %u 行：%s%s“", script_line, is_of_name ? "" : "页面上的",
            json_member_str(question, "sort"));
    print_sanitised_page_text(
        json_member_str(question, json_key_of_asked_label_or_field(question)));
    fputs(is_of_name ? "”在本页面的名称是？\n" : "”应填写哪一项？\n", stderr);
    JSON_EACH(part, json_object_get(question, "parts")) {
        fputs("      “", stderr);
        print_sanitised_page_text(json_string_value(part));
        fputs("”只是该项的一部分，不可选\n", stderr);
    }
    for (size_t i = 0; i < json_array_size(choices) && i < choices_max; i++) {
        const json_t *choice = json_array_get(choices, i);
        fprintf(stderr, "%4zu  ", i + 1);
        print_sanitised_page_text(label_choice_text(question, i));
        if (json_member_str(choice, "sample")[0] != 0) fputs("\t", stderr);
        print_sanitised_page_text(json_member_str(choice, "sample"));
        const bool is_likely = i == 0 && json_member_bool(choice, "isLikely");
        fputs(is_likely ? "\t← 最接近\n" : "\n", stderr);
    }
    fprintf(stderr, "请选择：序号；0 均不是；%sr 重新读取页面%s\n",
            json_array_size(choices) > choices_max ? "m 列出全部；" : "",
            is_of_name ? "；=别名 手动输入" : "");
}

/* Returns false if the user has already declined every answer that this question offers. */
static bool has_choice_not_yet_rejected_by_user(const struct page_label_teaching_session *l,
                                                const json_t                             *question)
{
    const json_t *declined = json_object_get(
        l->declined, json_member_str(question, json_key_of_asked_label_or_field(question)));
    for (size_t i = 0; i < json_array_size(json_object_get(question, "choices")); i++)
        if (json_object_get(declined, label_choice_text(question, i)) == NULL) return true;
    return false;
}

static enum gz_err mark_choices_as_rejected_by_user(struct page_label_teaching_session *l,
                                                    const json_t                       *question)
{
    const char *subject = json_member_str(question, json_key_of_asked_label_or_field(question));
    if (l->declined == NULL) l->declined = json_object();
    if (json_object_get(l->declined, subject) == NULL)
        json_object_set_new(l->declined, subject, json_object());
    json_t *declined = json_object_get(l->declined, subject);
    for (size_t i = 0; i < json_array_size(json_object_get(question, "choices")); i++)
        TRY(json_put(declined, label_choice_text(question, i), json_true()));
    return GZ_OK;
}

/* Reads the user's answer. Returns false at the end of input. An overlong line is read as an empty
 * answer. */
static bool read_user_answer_line(char answer[DICTIONARY_EDIT_WORD_MAX])
{
    if (fgets(answer, DICTIONARY_EDIT_WORD_MAX, stdin) == NULL) return false;
    if (strchr(answer, '\n') == NULL && !feof(stdin)) {
        for (int c = 0; c != '\n' && c != EOF;) c = getchar();
        answer[0] = 0;
    }
    answer[strcspn(answer, "\r\n")] = 0;
    return true;
}

static bool save_label_chosen_by_user(struct page_label_teaching_session *l, const json_t *question,
                                      const char *answer)
{
    const json_t *choices = json_object_get(question, "choices");
    uint64_t      number;
    if (answer[0] == '=' && json_object_get(question, "name") != NULL)
        return save_label_or_print_error(l, json_member_str(question, "name"), answer + 1);
    if (text_to_u64(bytes_str(answer), json_array_size(choices), &number) != GZ_OK) return false;
    const json_t *choice = json_array_get(choices, number - 1);
    return save_label_or_print_error(l, json_member_str(choice, "name"),
                                     json_member_str(choice, "word"));
}

enum gz_err ask_user_to_identify_page_label(void *ctx, unsigned line, const json_t *question,
                                            enum flow_label_prompt_result *out)
{
    struct page_label_teaching_session *l = ctx;
    char                                answer[DICTIONARY_EDIT_WORD_MAX];
    *out = LABEL_PROMPT_NO_MATCH;
    if (!has_choice_not_yet_rejected_by_user(l, question)) return GZ_OK;
    /* The question has no default answer and is repeated after an empty line, so that the user
     * cannot accept a suggestion by accident. */
    for (size_t shown = CHOICES_SHOWN; *out == LABEL_PROMPT_NO_MATCH;) {
        print_label_question(line, question, shown);
        if (!read_user_answer_line(answer)) return GZ_BUSY;
        if (strcmp(answer, "0") == 0) return mark_choices_as_rejected_by_user(l, question);
        if (strcmp(answer, "m") == 0) shown = SIZE_MAX;
        else if (strcmp(answer, "r") == 0) *out = LABEL_PROMPT_REREAD;
        else if (save_label_chosen_by_user(l, question, answer)) *out = LABEL_PROMPT_LEARNED;
    }
    return GZ_OK;
}

void print_number_of_labels_added(const struct page_label_teaching_session *l)
{
    fprintf(stderr, "词典 %s 新增 %u 个别名%s\n", label_dictionary_file_path(l->dictionary),
            l->labels_added,
            l->labels_added > 0 ? "。请对照屏幕核对读取的内容；如选择有误，请从写入的行中删除"
                                : "");
}
