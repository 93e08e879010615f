# This file is never built. Dependabot reads only a literal FROM, which in Dockerfile would make Docker's legacy builder
# fetch that image whatever BASE is. Give BASE and checks/environment the tag that Dependabot proposes here.
FROM docker.io/library/debian:12-slim
