#include "document/self_checking_evidence_page.h"

#include "core/base64.h"
#include "document/file_name.h"
#include "document/package_write.h"

enum { PATH_PART_MAX = FILE_NAME_BYTES_MAX - 15 }; /* leaves room for a number or ".gzcert" */

struct embedded_file {
    struct buf path, content;
};

static size_t count_embedded_files(const struct self_checking_page *s)
{
    return s->embedded_files.n / sizeof(struct embedded_file);
}

void self_checking_page_fini(struct self_checking_page *s)
{
    struct embedded_file *files = (struct embedded_file *)s->embedded_files.p;
    for (size_t i = 0; i < count_embedded_files(s); i++) {
        buf_fini(&files[i].path);
        buf_fini(&files[i].content);
    }
    buf_fini(&s->embedded_files);
    buf_fini(&s->cover_html);
    buf_fini(&s->cover_text);
}

/* Appends text with '<', '>' and '&' escaped, so that it cannot imitate the HTML tag by which the
 * verifier finds the evidence embedded in the page. */
static enum gz_err add_html_text(struct buf *out, struct bytes text)
{
    for (size_t i = 0; i < text.n; i++) {
        const uint8_t c = text.p[i];
        TRY(c == '<' || c == '>' || c == '&' ? buf_addf(out, "&#%d;", c) : buf_add_byte(out, c));
    }
    return GZ_OK;
}

static enum gz_err add_html_element(struct buf *out, const char *tag, struct bytes text)
{
    TRY(buf_add_all(out, "<", tag, ">"));
    TRY(add_html_text(out, text));
    return buf_add_all(out, "</", tag, ">\n");
}

enum gz_err self_checking_page_add_cover_section(struct self_checking_page *s, const char *heading,
                                                 struct bytes text)
{
    TRY(add_html_element(&s->cover_html, "h2", bytes_str(heading)));
    TRY(add_html_element(&s->cover_html, "p", text));
    TRY(buf_add_all(&s->cover_text, heading, "\n"));
    TRY(buf_add(&s->cover_text, text));
    return buf_add_str(&s->cover_text, "\n\n");
}

size_t self_checking_page_room(const struct self_checking_page *s)
{
    const size_t max = s->is_public_download ? SELF_CHECKING_PUBLIC_MAX : SELF_CHECKING_SIZE_MAX;
    return s->size < max ? max - s->size : 0;
}

static enum gz_err embed_file(struct self_checking_page *s, struct bytes path, struct bytes content)
{
    TRY(buf_reserve(&s->embedded_files, sizeof(struct embedded_file)));
    struct embedded_file *file =
        (struct embedded_file *)s->embedded_files.p + count_embedded_files(s);
    *file = (struct embedded_file){0};
    s->embedded_files.n += sizeof *file;
    s->size += content.n;
    TRY(buf_add(&file->path, path));
    TRY(buf_add_byte(&file->path, 0));
    return buf_add(&file->content, content);
}

static enum gz_err add_sanitised_path_part(struct buf *path, const char *prefix, const char *name)
{
    const bool is_hidden = name[0] == '.';
    TRY(buf_add_all(path, prefix, is_hidden ? "_" : ""));
    return file_name_append(bytes_str(name + is_hidden), PATH_PART_MAX, path);
}

enum gz_err self_checking_page_add_certificate(struct self_checking_page       *s,
                                               struct embedded_certificate_path item,
                                               struct bytes                     gzcert)
{
    DEFER(buf_fini) struct buf path = {0};
    TRY(add_sanitised_path_part(&path, "证据/", item.group));
    TRY(add_sanitised_path_part(&path, "/", item.name));
    TRY(buf_add_str(&path, ".gzcert"));
    return embed_file(s, buf_bytes(&path), gzcert);
}

enum gz_err self_checking_page_add_original_file(struct self_checking_page       *s,
                                                 struct embedded_certificate_path item, unsigned n,
                                                 const char *name, struct bytes content)
{
    DEFER(buf_fini) struct buf path = {0};
    if (content.n > self_checking_page_room(s)) return GZ_LIMIT;
    TRY(add_sanitised_path_part(&path, "证据/", item.group));
    TRY(add_sanitised_path_part(&path, "/files/", item.name));
    TRY(buf_addf(&path, "/%u", n));
    TRY(add_sanitised_path_part(&path, "-", name));
    return embed_file(s, buf_bytes(&path), content);
}

enum gz_err self_checking_page_embed_unverified_file(struct self_checking_page *s, const char *name,
                                                     struct bytes content)
{
    DEFER(buf_fini) struct buf path = {0};
    if (content.n > self_checking_page_room(s)) return GZ_LIMIT;
    TRY(add_sanitised_path_part(&path, "文书/", name));
    return embed_file(s, buf_bytes(&path), content);
}

enum gz_err self_checking_page_add_org_names(struct self_checking_page *s, struct bytes json)
{
    return embed_file(s, BYTES_LIT("names.json"), json);
}

static enum gz_err add_embedded_zip(const struct self_checking_page *s, struct buf *out)
{
    DEFER(buf_fini) struct buf  list = {0}, zip = {0};
    const struct embedded_file *files = (const struct embedded_file *)s->embedded_files.p;
    const size_t                n = count_embedded_files(s);
    TRY(buf_reserve(&list, n * sizeof(struct package_original)));
    struct package_original *members = (struct package_original *)list.p;
    for (size_t i = 0; i < n; i++)
        members[i] = (struct package_original){.name = (const char *)files[i].path.p,
                                               .content = buf_bytes(&files[i].content)};
    TRY(package_bundle(members, n, &zip));
    return base64_add(BASE64_STD_PADDED, buf_bytes(&zip), out);
}

/* Appends the HTML template in *rest up to the placeholder `mark`, and leaves what follows the
 * placeholder in *rest. */
static enum gz_err copy_until_placeholder(struct bytes *rest, const char *mark, struct buf *out)
{
    const uint8_t *found = memmem(rest->p, rest->n, mark, strlen(mark));
    if (found == NULL) return GZ_MALFORMED;
    const size_t n = (size_t)(found - rest->p);
    TRY(buf_add(out, bytes_slice(*rest, 0, n)));
    *rest = (struct bytes){found + strlen(mark), rest->n - n - strlen(mark)};
    return GZ_OK;
}

enum gz_err self_checking_page_write_html(struct self_checking_page *s, struct bytes html_template,
                                          struct bytes policy, struct buf *out)
{
    TRY(embed_file(s, BYTES_LIT("policy.txt"), policy));
    TRY(embed_file(s, BYTES_LIT("说明.txt"), buf_bytes(&s->cover_text)));
    TRY(copy_until_placeholder(&html_template, "<!--title-->", out));
    TRY(add_html_text(out, bytes_str(s->title)));
    TRY(copy_until_placeholder(&html_template, "<!--cover-->", out));
    TRY(add_html_element(out, "h1", bytes_str(s->title)));
    TRY(buf_add(out, buf_bytes(&s->cover_html)));
    TRY(copy_until_placeholder(&html_template, "<!--archive-->", out));
    TRY(add_embedded_zip(s, out));
    return buf_add(out, html_template);
}
