/* Code shared by the set-up commands init-bank and init-court: their options and folders. Each
 * command runs in two steps, and the first saves its options in setup.json for the second
 * (--join). */
#pragma once
#include "cli/init_address.h"
#include "cli/operation/init_file_transaction.h"

/* The folders that the package's systemd units use (deploy/systemd). */
#define INIT_STATE_FOLDER  "/var/lib/guzheng"
#define INIT_MASTER_FOLDER "/var/lib/guzheng-keys"
#define INIT_SOCKET_FOLDER "/run/guzheng"
#define INIT_DROP_FOLDER   "/srv/guzheng/in"

struct init_command_syntax {
    const char        *command, *usage;
    const char        *folder;  /* The default for --folder. */
    const char *const *options; /* Options besides --folder, --join and --help; NULL-terminated. */
};

struct init_options {
    /* The options' values by name. An option that may be repeated, such as --court, has an
     * array. */
    json_t     *values;
    const char *join_folder; /* The --join folder; NULL in the first step of the set-up. */
    char        folder[INIT_PATH_SIZE];
    /* True if --folder has its default value. The set-up then also uses the standard folders of the
     * installed package for keys and sockets. */
    bool        uses_package_folders;
};
void init_options_fini(struct init_options *o); /* Frees the option values. Use with DEFER. */

/* Parses the options and checks the form of each value. Returns PROCESS_GO_ON, or the exit
 * status. */
int init_options_parse(const struct init_command_syntax *syntax, int argc, char **argv,
                       struct init_options *out);
/* Prints a usage error and returns its exit status. */
__attribute__((format(printf, 2, 3))) int init_print_usage_error(
    const struct init_command_syntax *syntax, const char *format, ...);
/* Creates the JSON description of this organisation from --name, --url and --suite. Returns NULL if
 * memory runs out. */
json_t *init_describe_own_organisation_as_json(const struct init_options *o, const char *role);

/* If the default folder is used, checks that the installed package's folders exist. Also checks
 * that the command runs as the services' user, so that the services can read the new files. */
enum gz_err init_check_installed_folders(struct init_transaction *r, const struct init_options *o);

/* Ends the first step of init-bank or init-court: writes the organisation's description (NAME.json)
 * for the other members, and saves the options in setup.json. */
enum gz_err init_save_options_for_joining_chain(struct init_transaction   *r,
                                                const struct init_options *o, const char *folder,
                                                json_t *description);
/* Begins the second step (--join) of init-bank or init-court, by loading the options and the
 * organisation's description that the first step saved. Refuses if config.yaml already exists. */
enum gz_err init_load_options_for_joining_chain(struct init_transaction *r, const char *folder,
                                                json_t **out);

/* Splits the URL values[name], if present, into values for the configuration templates:
 * - NAME_host and NAME_port;
 * - NAME_local, the port on which the process listens (port_behind_gateway for https);
 * - one of the flags NAME_tls, NAME_tunnel and NAME_loopback. */
enum gz_err init_add_url_template_values(json_t *values, const char *name,
                                         unsigned port_behind_gateway);
/* Reports an error if two of the URLs that `names` selects in `values` would need the same local
 * port. */
enum gz_err init_check_port_collisions(struct init_transaction *r, const json_t *values,
                                       const char *const *names, size_t n);
