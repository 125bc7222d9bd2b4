#include "cli/operation/running_services.h"

#include <ctype.h>
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "host/file.h"
#include "host/folder_list.h"

enum { PROC_PATH_SIZE = 64, PROC_TEXT_SIZE = 4096, PROGRAM_SIZE_MAX = 512 << 20 };

/* Reads a file from /proc, where file sizes are unknown. The text ends with two NULs, and is empty
 * if the process is gone. */
static void read_proc_file(long pid, const char *name, char text[PROC_TEXT_SIZE])
{
    char path[PROC_PATH_SIZE];
    memset(text, 0, PROC_TEXT_SIZE);
    (void)snprintf(path, sizeof path, "/proc/%ld/%s", pid, name);
    FILE *file = fopen(path, "re");
    if (file == NULL) return;
    (void)!fread(text, 1, PROC_TEXT_SIZE - 2, file);
    (void)fclose(file);
}

/* Parses the process's command line. Returns false unless the process is one of Guzheng's five
 * long-running services. */
static bool read_service_command_line(struct running_service *service)
{
    static const char *const lasting[] = {"bank", "court", "witness", "node", "robot"};
    char                     cmdline[PROC_TEXT_SIZE];
    read_proc_file(service->pid, "cmdline", cmdline);
    const char *command = cmdline + strlen(cmdline) + 1;
    if (*command == 0) return false;
    const char *config = command + strlen(command) + 1;
    if (strcmp(config, "--config") == 0 || strncmp(config, "--config=", sizeof "--config") == 0)
        config += sizeof "--config";
    else return false;
    for (size_t i = 0; i < COUNT_OF(lasting); i++) {
        if (strcmp(command, lasting[i]) != 0) continue;
        (void)snprintf(service->command, sizeof service->command, "%s", lasting[i]);
        (void)snprintf(service->config, sizeof service->config, "%.1023s", config);
        return true;
    }
    return false;
}

static void read_systemd_unit_name(struct running_service *service)
{
    char groups[PROC_TEXT_SIZE];
    read_proc_file(service->pid, "cgroup", groups);
    const char *unit = strstr(groups, "/guzheng-");
    const char *end = unit == NULL ? NULL : strstr(unit, ".service\n");
    if (end != NULL)
        (void)snprintf(service->unit, sizeof service->unit, "%.*s", (int)(end - unit - 1),
                       unit + 1);
}

/* Searches the executable for its version marker, without running it. */
static void read_version_from_executable(const char *exe, struct build_version *out)
{
    DEFER(buf_fini) struct buf program = {0};
    *out = (struct build_version){.number = "?"};
    if (file_read(exe, PROGRAM_SIZE_MAX, &program) == GZ_OK)
        (void)version_find_in_executable(buf_bytes(&program), out);
}

/* Returns GZ_MISSING if the process is not a service started from the executable `exe_path`, and
 * GZ_DENIED if it may be one but cannot be inspected. */
static enum gz_err inspect_running_service(const char *exe_path, struct running_service *service)
{
    char exe[PROC_PATH_SIZE], target[PATH_MAX] = "", name[PROC_TEXT_SIZE];
    if (!read_service_command_line(service)) return GZ_MISSING;
    (void)snprintf(exe, sizeof exe, "/proc/%ld/exe", service->pid);
    if (readlink(exe, target, sizeof target - 1) < 0) {
        const bool is_denied = errno == EACCES;
        read_proc_file(service->pid, "comm", name);
        return is_denied && strcmp(name, "guzheng\n") == 0 ? GZ_DENIED : GZ_MISSING;
    }
    if (strncmp(target, exe_path, strlen(exe_path)) != 0) return GZ_MISSING;
    /* Detect an executable that an upgrade has replaced. Its path in /proc then ends in "
     * (deleted)", or has a ".dpkg-" suffix because dpkg renamed the old file. */
    const char *rest = target + strlen(exe_path);
    service->is_replaced = strcmp(rest, " (deleted)") == 0 || strncmp(rest, ".dpkg-", 6) == 0;
    if (*rest != 0 && !service->is_replaced) return GZ_MISSING;
    service->version = *version_own();
    if (service->is_replaced) read_version_from_executable(exe, &service->version);
    read_systemd_unit_name(service);
    return GZ_OK;
}

static int is_pid_directory(const struct dirent *entry)
{
    return isdigit((unsigned char)entry->d_name[0]);
}

enum gz_err running_services_visit(enum gz_err (*visit)(void                         *ctx,
                                                        const struct running_service *copy),
                                   void *ctx, size_t *hidden_n)
{
    DEFER(folder_list_fini) struct folder_list all = {0};
    char                                       exe_path[PATH_MAX] = "";
    *hidden_n = 0;
    if (readlink("/proc/self/exe", exe_path, sizeof exe_path - 1) < 0) return GZ_IO;
    TRY(folder_list_read("/proc", is_pid_directory, &all));
    for (int i = 0; i < all.n; i++) {
        struct running_service copy = {.pid = strtol(all.entries[i]->d_name, NULL, 10)};
        const enum gz_err      e = inspect_running_service(exe_path, &copy);
        *hidden_n += e == GZ_DENIED;
        if (e == GZ_OK) TRY(visit(ctx, &copy));
    }
    return GZ_OK;
}
