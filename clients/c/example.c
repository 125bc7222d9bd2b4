/* Makes a key, pushes a repayment or whole loans, files a suit or verifies a callback. It ends at
 * the first failure. */
#include <err.h>
#include <openssl/evp.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>

#include "guzheng_client.h"

static const char *setting(const char *name)
{
    const char *value = getenv(name);
    if (value == NULL || value[0] == 0) errx(1, "set the environment variable %s", name);
    return value;
}

static struct gzc_client *connect_to(const char *url)
{
    const char              *why;
    const struct gzc_options options = {.base_url = url,
                                        .key_file = setting("SIGNING_KEY"),
                                        .vkey = setting("VKEY"),
                                        .tls_cert = getenv("TLS_CERT"),
                                        .tls_key = getenv("TLS_KEY"),
                                        .tls_ca = getenv("TLS_CA"),
                                        .retry_s = 60};
    struct gzc_client       *c = gzc_open(&options, &why);
    if (c == NULL) errx(1, "%s", why);
    const char *timeout_s = getenv("TIMEOUT_S");
    if (timeout_s != NULL) gzc_set_timeout(c, strtol(timeout_s, NULL, 10));
    return c;
}

static const struct gzc_answer *require(const struct gzc_client *c, bool succeeded)
{
    const struct gzc_answer *a = gzc_last(c);
    if (!succeeded) errx(1, "%ld %s: %s", a->status, a->code, a->body == NULL ? "" : a->body);
    return a;
}

static json_t *read_json(const char *path)
{
    json_error_t error;
    json_t      *value = json_load_file(path, 0, &error);
    if (value == NULL) errx(1, "%s: %s", path, error.text);
    return value;
}

static void *read_file(const char *path, size_t *size)
{
    struct stat about;
    FILE       *file = fopen(path, "rbe");
    if (file == NULL || fstat(fileno(file), &about) != 0) err(1, "%s", path);
    *size = (size_t)about.st_size;
    void *content = malloc(*size + 1);
    if (content == NULL || fread(content, 1, *size, file) != *size) err(1, "%s", path);
    (void)fclose(file);
    return content;
}

static void push(const char *event_number)
{
    struct gzc_client *bank = connect_to(setting("BANK_URL"));
    json_t            *item = read_json("repayment.json");
    json_object_set_new(item, "event_number", json_string(event_number));
    const struct gzc_answer *a = require(bank, gzc_push(bank, item));
    const char              *id = json_string_value(json_object_get(a->json, "id"));
    puts(id);
    a = require(bank, gzc_certificate(bank, id, "principal,occurred_at"));
    FILE *out = fopen("repayment.gzcert", "wbe");
    if (out == NULL || fwrite(a->body, 1, a->size, out) != a->size || fclose(out) != 0)
        err(1, "repayment.gzcert");
    json_decref(item);
    gzc_close(bank);
}

static json_t *read_as_base64(const char *path)
{
    size_t         size;
    unsigned char *content = read_file(path, &size), *text = malloc((size + 2) / 3 * 4 + 1);
    if (text == NULL) err(1, "%s", path);
    EVP_EncodeBlock(text, content, (int)size);
    json_t *encoded = json_string((const char *)text);
    free(content);
    free(text);
    return encoded;
}

/* Each file lists the records of one loan. One placeholder stands for all originals. */
static void push_loans(char **paths)
{
    struct gzc_client *bank = connect_to(setting("BANK_URL"));
    json_t            *scan = read_as_base64("loans/scan.pdf");
    for (; *paths != NULL; paths++) {
        json_t *items = read_json(*paths);
        for (size_t i = 0; i < json_array_size(items); i++) {
            json_t *item = json_array_get(items, i), *originals = json_object_get(item, "files");
            for (size_t k = 0; k < json_array_size(originals); k++)
                json_object_set(json_array_get(originals, k), "content_base64", scan);
            const struct gzc_answer *a = require(bank, gzc_push(bank, item));
            puts(json_string_value(json_object_get(a->json, "id")));
        }
        json_decref(items);
    }
    json_decref(scan);
    gzc_close(bank);
}

static void file_suit(const char *reference)
{
    struct gzc_client *court = connect_to(setting("COURT_URL"));
    json_t            *suit = read_json("suit.json");
    char               sm3[GZC_SM3_TEXT_SIZE];
    size_t             size;
    void              *complaint = read_file("complaint.pdf", &size);
    require(court, gzc_upload(court, complaint, size, sm3));
    json_object_set_new(suit, "reference", json_string(reference));
    json_object_set_new(suit, "subject", json_pack("[s]", reference));
    json_object_set_new(json_array_get(json_object_get(suit, "documents"), 0), "sm3",
                        json_string(sm3));
    const json_t *status = json_object_get(require(court, gzc_file(court, suit))->json, "status");
    fputs(json_string_value(json_object_get(status, "receipt")), stdout);
    free(complaint);
    json_decref(suit);
    gzc_close(court);
}

static const char *find_header(void *headers, const char *wanted)
{
    const char *name;
    json_t     *value;
    json_object_foreach(headers, name, value) {
        if (strcasecmp(name, wanted) == 0) return json_string_value(value);
    }
    return NULL;
}

static void check_callback(void)
{
    const char               *code;
    size_t                    size;
    void                     *body = read_file("callback-body.json", &size);
    json_t                   *headers = read_json("callback-headers.json");
    const struct gzc_callback callback = {setting("CALLBACK_URL"), find_header, headers, body,
                                          size};
    if (!gzc_verify_callback(setting("COURT_VKEY"), &callback, &code)) errx(1, "%s", code);
    json_t *event = json_loadb(body, size, 0, NULL);
    puts(json_string_value(json_object_get(event, "type")));
    json_decref(event);
    json_decref(headers);
    free(body);
}

static void print_key(const char *key_file, const char *why, const char *vkey)
{
    if (why != NULL) errx(1, "%s: %s", key_file, why);
    puts(vkey);
}

int main(int argc, char **argv)
{
    char vkey[GZC_VKEY_SIZE];
    if (argc == 5 && strcmp(argv[1], "keygen") == 0)
        print_key(argv[4], gzc_generate_key(argv[4], argv[3], argv[2], vkey), vkey);
    else if (argc == 4 && strcmp(argv[1], "vkey") == 0)
        print_key(argv[3], gzc_public_line(argv[3], argv[2], vkey), vkey);
    else if (argc == 3 && strcmp(argv[1], "push") == 0) push(argv[2]);
    else if (argc >= 3 && strcmp(argv[1], "loans") == 0) push_loans(argv + 2);
    else if (argc == 3 && strcmp(argv[1], "file") == 0) file_suit(argv[2]);
    else if (argc == 2 && strcmp(argv[1], "callback") == 0) check_callback();
    else
        errx(2, "keygen gm|intl NAME FILE | vkey NAME FILE | "
                "push EVENT_NUMBER | loans FILE... | file REFERENCE | callback");
    return 0;
}
