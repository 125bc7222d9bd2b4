#include "robot/flow_library.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "host/file.h"
#include "host/folder_list.h"
#include "host/host.h"
#include "robot/built_in_flows.h"
#include "robot/flow_punctuation_check.h"

enum { ID_SIZE = 65 };

struct flow_library {
    struct label_dictionary       *dictionary;
    struct suit_term_translations *terms;
    size_t                         n;
    struct {
        char         id[ID_SIZE];
        struct flow *flow;
    } list[FLOW_LIBRARY_MAX];
};

/* Turns "flows/court-status.yaml" into "court-status". Returns false for other file types. */
static bool flow_id_from_path(const char *path, char out[ID_SIZE])
{
    const char  *slash = strrchr(path, '/');
    const char  *name = slash == NULL ? path : slash + 1;
    const size_t n = strlen(name);
    if (n < 6 || n - 5 >= ID_SIZE || strcmp(name + n - 5, ".yaml") != 0) return false;
    (void)snprintf(out, ID_SIZE, "%.*s", (int)(n - 5), name);
    return true;
}

/* Adds one file to the library of flows. After GZ_MALFORMED the caller still reads the other files,
 * to report all errors. */
static enum gz_err add_yaml_file_to_library(struct flow_library *s, const char *path,
                                            struct bytes text, struct buf *why)
{
    char id[ID_SIZE];
    if (!flow_id_from_path(path, id)) return GZ_OK;
    if (strcmp(id, "words") == 0) return label_dictionary_parse(path, text, &s->dictionary, why);
    if (strcmp(id, "suit-terms") == 0)
        return suit_term_translations_parse(path, text, &s->terms, why);
    if (s->n == FLOW_LIBRARY_MAX) return GZ_LIMIT;
    TRY(flow_parse_yaml(path, text, &s->list[s->n].flow, why));
    memcpy(s->list[s->n++].id, id, sizeof id);
    return GZ_OK;
}

static int is_flow_file(const struct dirent *entry)
{
    char id[ID_SIZE];
    return entry->d_name[0] != '.' && flow_id_from_path(entry->d_name, id);
}

/* Logs likely punctuation mistakes. The file still loads, but the warning comes sooner than a
 * robot's failure would. */
static enum gz_err log_punctuation_mistakes(const char *path, struct bytes text)
{
    DEFER(buf_fini) struct buf defects = {0}, notices = {0};
    TRY(flow_check_full_width_punctuation(path, text, &defects, &notices));
    struct bytes rest = buf_bytes(&defects);
    for (struct bytes line; bytes_take_line(&rest, &line);)
        log_line(LOG_WARNING, "flows", "%.*s", (int)line.n, (const char *)line.p);
    return GZ_OK;
}

static enum gz_err load_flows_from_folder(struct flow_library *s, const char *folder,
                                          const struct folder_list *files, struct buf *why)
{
    enum gz_err end = GZ_OK;
    for (int i = 0; i < files->n; i++) {
        DEFER(buf_fini) struct buf text = {0};
        char                       path[PATH_MAX];
        TRY(path_join(folder, files->entries[i]->d_name, path, sizeof path));
        enum gz_err e = file_read(path, FLOW_FILE_MAX, &text);
        if (e == GZ_OK) e = add_yaml_file_to_library(s, path, buf_bytes(&text), why);
        if (e == GZ_OK) e = log_punctuation_mistakes(path, buf_bytes(&text));
        if (e != GZ_OK) end = e;
    }
    return end;
}

static enum gz_err load_built_in_flows(struct flow_library *s, struct buf *why)
{
    for (size_t i = 0; i < built_in_flows_n; i++)
        TRY(add_yaml_file_to_library(s, built_in_flows[i].name, built_in_flows[i].content, why));
    return GZ_OK;
}

/* Loads the built-in table that translates bank values into lawsuit terms, if the flows folder has
 * no suit-terms.yaml. */
static enum gz_err load_default_suit_term_translations(struct flow_library *s, struct buf *why)
{
    for (size_t i = 0; i < built_in_flows_n && s->terms == NULL; i++)
        if (strstr(built_in_flows[i].name, "suit-terms") != NULL)
            TRY(add_yaml_file_to_library(s, built_in_flows[i].name, built_in_flows[i].content,
                                         why));
    return GZ_OK;
}

enum gz_err flow_library_open(const char *folder, struct flow_library **out, struct buf *why)
{
    DEFER(flow_library_close) struct flow_library *s = calloc(1, sizeof *s);
    DEFER(folder_list_fini) struct folder_list     files = {0};
    if (s == NULL) return GZ_MEMORY;
    const enum gz_err e = folder_list_read(folder, is_flow_file, &files);
    if (e == GZ_MISSING || (e == GZ_OK && files.n == 0)) TRY(load_built_in_flows(s, why));
    else {
        TRY(e);
        TRY(load_flows_from_folder(s, folder, &files, why));
        TRY(load_default_suit_term_translations(s, why));
    }
    *out = s;
    s = NULL;
    return GZ_OK;
}

void flow_library_close(struct flow_library **s)
{
    if (*s == NULL) return;
    for (size_t i = 0; i < (*s)->n; i++) flow_free(&(*s)->list[i].flow);
    label_dictionary_free(&(*s)->dictionary);
    suit_term_translations_free(&(*s)->terms);
    free(*s);
    *s = NULL;
}

const struct label_dictionary *flow_library_dictionary(const struct flow_library *s)
{
    return s->dictionary;
}

const struct suit_term_translations *flow_library_suit_term_translations(
    const struct flow_library *s)
{
    return s->terms;
}

size_t flow_library_count(const struct flow_library *s)
{
    return s->n;
}

const struct flow *flow_library_at(const struct flow_library *s, size_t i, const char **id)
{
    *id = s->list[i].id;
    return s->list[i].flow;
}

const struct flow *flow_library_find(const struct flow_library *s, const char *id)
{
    for (size_t i = 0; i < s->n; i++)
        if (strcmp(s->list[i].id, id) == 0) return s->list[i].flow;
    return NULL;
}

bool flow_library_has_once_only_step(const struct flow_library *s, struct bytes system)
{
    for (size_t i = 0; i < s->n; i++)
        if (bytes_eq(s->list[i].flow->system, system) && flow_has_once_only_step(s->list[i].flow))
            return true;
    return false;
}
